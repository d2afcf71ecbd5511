/** Shows what has happened to each email of an order, and resends one. */
@NullMarked
package id.kabar.notification.history;

import org.jspecify.annotations.NullMarked;
