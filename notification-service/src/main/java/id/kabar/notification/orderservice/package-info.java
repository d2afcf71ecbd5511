/** Orders and their personal data, read from order-service through one authenticated client. */
@NullMarked
package id.kabar.notification.orderservice;

import org.jspecify.annotations.NullMarked;
