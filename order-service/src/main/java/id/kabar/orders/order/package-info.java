/** Orders and their HTTP API. A state change and its outbox event are one transaction. */
@NullMarked
package id.kabar.orders.order;

import org.jspecify.annotations.NullMarked;
