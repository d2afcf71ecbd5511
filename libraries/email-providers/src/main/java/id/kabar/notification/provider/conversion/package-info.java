/**
 * Applies the rules that hold at every provider to a shop's MIME message, and converts it for the
 * providers that do not take MIME.
 */
@NullMarked
package id.kabar.notification.provider.conversion;

import org.jspecify.annotations.NullMarked;
