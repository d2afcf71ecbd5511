/** Orders and their personal data, read from order-service. */
@NullMarked
package id.kabar.notification.customers;

import org.jspecify.annotations.NullMarked;
