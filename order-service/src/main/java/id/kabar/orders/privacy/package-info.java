/**
 * Exports, erases and expires customers' personal data, each in its own subpackage. The package
 * {@code shopoutbox.erasure} changes the rows in the shop's database.
 */
@NullMarked
package id.kabar.orders.privacy;

import org.jspecify.annotations.NullMarked;
