/** Removes the payloads of secret emails from the shop's outbox when they expire. */
@NullMarked
package id.kabar.orders.shopoutbox.secret;

import org.jspecify.annotations.NullMarked;
