package id.kabar.notification.operations.support;

import id.kabar.notification.orderservice.AttachmentSummary;
import java.util.List;
import java.util.Map;

/**
 * The content of an email. It contains personal data.
 *
 * @param attachments the fixed ones, then those of the request
 * @param message whether the shop has written it, so that its remote images must not be loaded
 * @param images what the HTML may show by {@code cid:}, as {@code data:} URLs by content id
 */
record EmailPreview(
    String subject,
    String text,
    String html,
    List<AttachmentSummary> attachments,
    boolean message,
    Map<String, String> images) {}
