/**
 * What operators and notification-service query: the search, the event feed and the diagnostics.
 * None of them changes an order or an email.
 */
@NullMarked
package id.kabar.orders.operations;

import org.jspecify.annotations.NullMarked;
