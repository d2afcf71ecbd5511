/** Lists recent emails, and finds an order or an email by what support staff type. Only reads. */
@NullMarked
package id.kabar.notification.operations.support.list;

import org.jspecify.annotations.NullMarked;
