/**
 * Finds orders and emails by what support staff type, and names the recipients of listed emails.
 */
@NullMarked
package id.kabar.orders.operations.search;

import org.jspecify.annotations.NullMarked;
