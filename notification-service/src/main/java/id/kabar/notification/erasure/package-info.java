/** Erases a customer's personal data on request. */
@NullMarked
package id.kabar.notification.erasure;

import org.jspecify.annotations.NullMarked;
