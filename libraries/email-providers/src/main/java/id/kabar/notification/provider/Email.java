package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import id.kabar.notification.provider.mime.AddressHeader;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.web.util.UriUtils;

/**
 * A rendered email.
 *
 * @param headers additional headers such as {@code Auto-Submitted}; sorted by name, because a
 *     request that is repeated under an idempotency key must be identical
 * @param attachments empty unless the provider {@linkplain EmailProvider#supportsAttachments
 *     supports them}
 * @param confidential whether the provider must neither track it nor rewrite its links, because it
 *     may contain a secret link or its recipient has refused tracking; not in the JSON, which a
 *     released plugin may post as it is
 * @param bulk whether it goes to a list of subscribers, so the provider must honor unsubscribes;
 *     not in the JSON either
 * @param instructions the headers of a shop's message for which the provider {@linkplain
 *     EmailProvider#hasFieldFor has fields}; null if Kabar wrote the email
 */
public record Email(
    String from,
    String to,
    String subject,
    String text,
    String html,
    @JsonInclude(Include.NON_EMPTY) @Nullable String replyTo,
    @JsonInclude(Include.NON_EMPTY) Map<String, String> headers,
    @JsonInclude(Include.NON_EMPTY) List<Attachment> attachments,
    @JsonIgnore boolean confidential,
    @JsonIgnore boolean bulk,
    @JsonIgnore @Nullable RawMessage instructions)
    implements Outgoing {

  static final String ORIGINAL_TO = "X-Kabar-Original-To";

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
      Map<String, String> headers,
      List<Attachment> attachments,
      boolean confidential,
      boolean bulk) {
    this(from, to, subject, text, html, replyTo, headers, attachments, confidential, bulk, null);
  }

  public Email(
      String from,
      String to,
      String subject,
      String text,
      String html,
      @Nullable String replyTo,
      Map<String, String> headers,
      List<Attachment> attachments,
      boolean confidential) {
    this(from, to, subject, text, html, replyTo, headers, attachments, confidential, false);
  }

  public Email(
      String from,
      String to,
      String subject,
      String text,
      String html,
      @Nullable String replyTo,
      Map<String, String> headers,
      List<Attachment> attachments) {
    this(from, to, subject, text, html, replyTo, headers, attachments, false);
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
    return new Email(
        from, to, subject, text, html, replyTo, headers, files, confidential, bulk, instructions);
  }

  /** Returns this email with another HTML body. */
  public Email withHtml(String other) {
    return new Email(
        from,
        to,
        subject,
        text,
        other,
        replyTo,
        headers,
        attachments,
        confidential,
        bulk,
        instructions);
  }

  /** Returns this email, marked as confidential or not. */
  public Email withConfidential(boolean value) {
    return new Email(
        from, to, subject, text, html, replyTo, headers, attachments, value, bulk, instructions);
  }

  /** Returns this email with one more header, or with another value for it. */
  public Email withHeader(String name, String value) {
    Map<String, String> all = new TreeMap<>(headers);
    all.put(name, value);
    return new Email(
        from, to, subject, text, html, replyTo, all, attachments, confidential, bulk, instructions);
  }

  public RawMessage instructionsOrEmpty() {
    return instructions == null ? RawMessage.EMPTY : instructions;
  }

  /** Each reply address once, for a provider that has a field for {@code Reply-To}. */
  public List<Mailbox> replyAddresses() {
    Map<String, Mailbox> all = new LinkedHashMap<>();
    Stream.concat(
            Stream.ofNullable(replyTo).map(Mailbox::parse),
            new AddressHeader(instructionsOrEmpty(), "Reply-To").mailboxes().stream())
        .forEach(it -> all.putIfAbsent(it.address().toLowerCase(Locale.ROOT), it));
    return List.copyOf(all.values());
  }

  /** Whether the HTML shows one of the attachments by its content id. */
  public boolean hasInlineAttachments() {
    return attachments.stream().anyMatch(file -> file.contentId() != null);
  }

  /** Returns this email for another mailbox, with its recipient in an ASCII header. */
  Email redirectedTo(String mailbox) {
    return new Email(
            from,
            mailbox,
            subject,
            text,
            html,
            replyTo,
            headers,
            attachments,
            confidential,
            bulk,
            instructions)
        .withHeader(ORIGINAL_TO, inAscii(to));
  }

  static String inAscii(String address) {
    return UriUtils.encodePath(address, UTF_8);
  }

  /** Omits the address and a confidential subject, because this text may be logged. */
  @Override
  public String toString() {
    return confidential ? "Email[confidential]" : "Email[subject=" + subject + "]";
  }
}
