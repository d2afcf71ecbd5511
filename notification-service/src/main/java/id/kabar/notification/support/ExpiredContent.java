package id.kabar.notification.support;

import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderEvent;
import java.util.List;
import org.springframework.http.HttpStatus;

/** Rejects a request for an email whose content order-service no longer has in full. */
final class ExpiredContent {

  private ExpiredContent() {}

  static void requireData(OrderEvent event) {
    if (event.isDataExpired()) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "data-expired",
          "The data of this email has expired (orders.emails.retention), so it cannot be rendered. The shop must request it again with a new key.");
    }
  }

  static boolean lacksAttachments(OrderEvent event, List<AttachmentSummary> attachments) {
    return attachments.stream().filter(AttachmentSummary::available).count()
        < event.attachmentCount();
  }

  static void requireAttachments(OrderEvent event, List<AttachmentSummary> attachments) {
    if (lacksAttachments(event, attachments)) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "attachment-expired",
          "The attachments of this email have expired (orders.attachments.retention), and it is never sent without them. The shop must request a new email with the files.");
    }
  }
}
