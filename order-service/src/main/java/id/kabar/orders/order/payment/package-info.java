/** Places, revises, pays and cancels orders. A state change and its event are one transaction. */
@NullMarked
package id.kabar.orders.order.payment;

import org.jspecify.annotations.NullMarked;
