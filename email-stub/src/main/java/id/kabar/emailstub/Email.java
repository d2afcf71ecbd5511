package id.kabar.emailstub;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import wiremock.com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import wiremock.com.fasterxml.jackson.annotation.JsonInclude;

/**
 * An email as a caller hands it in.
 *
 * @param traceparent the W3C trace context of the call; null if it had none
 */
record Email(
    @Nullable String from,
    String to,
    @Nullable String subject,
    @Nullable String text,
    @Nullable String html,
    List<Attachments.Summary> attachments,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String traceparent) {

  private static final Pattern ONE_ADDRESS =
      Pattern.compile("[^\\s\\p{Cntrl},;@]+@[^\\s\\p{Cntrl},;@]+");
  private static final Pattern TRACEPARENT =
      Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Posted(
      @Nullable String from,
      @Nullable String to,
      @Nullable String subject,
      @Nullable String text,
      @Nullable String html,
      @Nullable List<@Nullable PostedFile> attachments) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  @SuppressWarnings("ArrayRecordComponent") // never compared
  private record PostedFile(
      @Nullable String name,
      @Nullable String contentType,
      byte @Nullable [] content,
      @Nullable String contentId) {}

  /** What a call has as its body; nothing that is wrong about it is quoted. */
  static Email read(byte[] body, Attachments store) {
    Posted email;
    try {
      email = Json.MAPPER.readValue(body, Posted.class);
    } catch (IOException e) {
      email = null;
    }
    if (email == null || email.to == null) {
      throw new Rejection(
          "Send a JSON object {\"from\",\"to\",\"subject\",\"text\",\"html\"}; 'to' is required, and the content of attachments must be Base64.");
    }
    if (!ONE_ADDRESS.matcher(email.to).matches()) {
      throw new Rejection("'to' must be exactly one address, such as name@example.com.");
    }
    if (email.subject != null && CONTROL.matcher(email.subject).find()) {
      throw new Rejection("'subject' must be one line without control characters.");
    }
    List<Attachments.Summary> files = new ArrayList<>();
    if (email.attachments != null) {
      for (PostedFile file : email.attachments) {
        if (file == null || file.name == null || file.contentType == null || file.content == null) {
          throw new Rejection("Each attachment needs 'name', 'contentType' and 'content'.");
        }
        files.add(store.add(file.name, file.contentType, file.content, file.contentId));
      }
    }
    return new Email(email.from, email.to, email.subject, email.text, email.html, files, null);
  }

  /** The same email, handed in by a call with this trace context; anything else is no context. */
  Email tracedBy(@Nullable String header) {
    String context = header != null && TRACEPARENT.matcher(header).matches() ? header : null;
    return new Email(from, to, subject, text, html, attachments, context);
  }

  /** In characters. */
  int length() {
    return Stream.concat(
            Stream.of(from, to, subject, text, html),
            attachments.stream()
                .flatMap(it -> Stream.of(it.name(), it.contentType(), it.sha256(), it.contentId())))
        .mapToInt(part -> part == null ? 0 : part.length())
        .sum();
  }
}
