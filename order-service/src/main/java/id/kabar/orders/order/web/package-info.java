/** The controllers and response types of orders. The rules are in the parent package. */
@NullMarked
package id.kabar.orders.order.web;

import org.jspecify.annotations.NullMarked;
