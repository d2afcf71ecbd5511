package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * A rendered email.
 *
 * @param headers additional headers such as {@code Auto-Submitted}; sorted by name, because a
 *     request that is repeated under an idempotency key must be identical
 * @param attachments empty unless the provider {@linkplain EmailProvider#supportsAttachments
 *     supports them}
 */
public record Email(
    String from,
    String to,
    String subject,
    String text,
    String html,
    @JsonInclude(Include.NON_EMPTY) @Nullable String replyTo,
    @JsonInclude(Include.NON_EMPTY) Map<String, String> headers,
    @JsonInclude(Include.NON_EMPTY) List<Attachment> attachments) {

  public Email {
    headers = Collections.unmodifiableMap(new TreeMap<>(headers));
    attachments = List.copyOf(attachments);
  }

  public Email(
      String from,
      String to,
      String subject,
      String text,
      String html,
      @Nullable String replyTo,
      Map<String, String> headers) {
    this(from, to, subject, text, html, replyTo, headers, List.of());
  }

  public Email(String from, String to, String subject, String text, String html) {
    this(from, to, subject, text, html, null, Map.of());
  }

  /** Returns this email with the given attachments in place of its own. */
  public Email withAttachments(List<Attachment> files) {
    return new Email(from, to, subject, text, html, replyTo, headers, files);
  }

  /** Returns this email for another mailbox, with its recipient in an ASCII header. */
  Email redirectedTo(String mailbox) {
    Map<String, String> all = new TreeMap<>(headers);
    all.put("X-Kabar-Original-To", UriUtils.encodePath(to, UTF_8));
    return new Email(from, mailbox, subject, text, html, replyTo, all, attachments);
  }

  /** Omits the address, because this text may be logged. */
  @Override
  public String toString() {
    return "Email[subject=" + subject + "]";
  }
}
