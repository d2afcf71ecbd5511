/**
 * The HTTP API of orders: controllers, request and response types, and the mapping of rejections to
 * problems. The rules are in the parent package, which does not depend on this one.
 */
@NullMarked
package id.kabar.orders.order.web;

import org.jspecify.annotations.NullMarked;
