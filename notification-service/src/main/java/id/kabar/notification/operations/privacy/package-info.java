/** Exports or erases a customer's personal data on request. */
@NullMarked
package id.kabar.notification.operations.privacy;

import org.jspecify.annotations.NullMarked;
