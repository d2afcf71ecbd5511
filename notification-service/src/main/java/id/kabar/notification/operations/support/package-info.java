/** The history of an order, its wording, and the routes for what support staff do. */
@NullMarked
package id.kabar.notification.operations.support;

import org.jspecify.annotations.NullMarked;
