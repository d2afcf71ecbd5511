package id.kabar.notification.support;

import id.kabar.notification.orderservice.AttachmentSummary;
import java.util.List;

/**
 * The content of an email. It contains personal data.
 *
 * @param attachments the fixed ones, then those of the request
 */
record EmailPreview(
    String subject, String text, String html, List<AttachmentSummary> attachments) {}
