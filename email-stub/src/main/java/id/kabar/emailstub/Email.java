package id.kabar.emailstub;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import wiremock.com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import wiremock.com.fasterxml.jackson.annotation.JsonInclude;
import wiremock.com.fasterxml.jackson.core.JsonProcessingException;

/**
 * An email as a caller hands it in.
 *
 * @param traceparent the W3C trace context of the call; null if it had none
 */
@JsonIgnoreProperties(ignoreUnknown = true)
record Email(
    @Nullable String from,
    String to,
    @Nullable String subject,
    @Nullable String text,
    @Nullable String html,
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String traceparent) {

  private static final Pattern ONE_ADDRESS =
      Pattern.compile("[^\\s\\p{Cntrl},;@]+@[^\\s\\p{Cntrl},;@]+");
  private static final Pattern TRACEPARENT =
      Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");
  private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

  /** What a call has as its body; nothing that is wrong about it is quoted. */
  static Email read(String body) {
    Email email;
    try {
      email = Json.MAPPER.readValue(body, Email.class);
    } catch (JsonProcessingException e) {
      email = null;
    }
    if (email == null || email.to == null) {
      throw new Rejection(
          "Send a JSON object {\"from\",\"to\",\"subject\",\"text\",\"html\"}; 'to' is required.");
    }
    if (!ONE_ADDRESS.matcher(email.to).matches()) {
      throw new Rejection("'to' must be exactly one address, such as name@example.com.");
    }
    if (email.subject != null && CONTROL.matcher(email.subject).find()) {
      throw new Rejection("'subject' must be one line without control characters.");
    }
    return email;
  }

  /** The same email, handed in by a call with this trace context; anything else is no context. */
  Email tracedBy(@Nullable String header) {
    String context = header != null && TRACEPARENT.matcher(header).matches() ? header : null;
    return new Email(from, to, subject, text, html, context);
  }

  /** In characters. */
  int length() {
    return Stream.of(from, to, subject, text, html)
        .mapToInt(part -> part == null ? 0 : part.length())
        .sum();
  }
}
