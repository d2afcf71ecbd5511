/**
 * The entity {@code Order}, its rejections and its queries. The use cases that change an order are
 * in the subpackages {@code payment}, {@code history} and {@code correction}.
 */
@NullMarked
package id.kabar.orders.order;

import org.jspecify.annotations.NullMarked;
