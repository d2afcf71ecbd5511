package id.kabar.notification.support;

import id.kabar.notification.orderservice.AttachmentSummary;
import java.util.List;

/**
 * The content of an email. It contains personal data.
 *
 * @param attachments the fixed ones, then those of the request
 * @param message whether the shop has written it, so that its remote images must not be loaded
 */
record EmailPreview(
    String subject,
    String text,
    String html,
    List<AttachmentSummary> attachments,
    boolean message) {}
