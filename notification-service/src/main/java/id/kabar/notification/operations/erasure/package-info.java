/** Exports or erases a customer's personal data on request. */
@NullMarked
package id.kabar.notification.operations.erasure;

import org.jspecify.annotations.NullMarked;
