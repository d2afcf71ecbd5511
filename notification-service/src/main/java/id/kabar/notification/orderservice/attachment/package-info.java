/**
 * Downloads an email's request attachments and its message from order-service. Fixed attachments
 * belong to {@code content}, and {@code sending} decides what follows from a failed download.
 */
@NullMarked
package id.kabar.notification.orderservice.attachment;

import org.jspecify.annotations.NullMarked;
