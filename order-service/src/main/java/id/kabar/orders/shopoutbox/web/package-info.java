/** Shows the shop's outbox to operators: its routes and its metrics. */
@NullMarked
package id.kabar.orders.shopoutbox.web;

import org.jspecify.annotations.NullMarked;
