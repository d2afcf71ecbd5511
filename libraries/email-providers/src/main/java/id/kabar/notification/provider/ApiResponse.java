package id.kabar.notification.provider;

import java.time.Duration;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.MissingNode;

/**
 * The response of a provider's HTTP API.
 *
 * @param body the first 64 KB
 * @param retryAfter the pause that the {@code Retry-After} header requests
 */
public record ApiResponse(
    int status, HttpHeaders headers, String body, @Nullable Duration retryAfter) {

  private static final Pattern MESSAGE_ID = Pattern.compile("[^\\p{Cc}\\p{Cs}]{1,200}");

  public boolean isSuccessful() {
    return status / 100 == 2;
  }

  /** The first value of a header; empty if there is none. */
  public String header(String name) {
    return Objects.requireNonNullElse(headers.getFirst(name), "");
  }

  /** The parsed body; a missing node if it is not JSON, such as a proxy's error page. */
  public JsonNode json() {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException e) {
      return MissingNode.getInstance();
    }
  }

  /** The scalar at a JSON Pointer such as {@code /errors/0/message}; empty if there is none. */
  public String field(String pointer) {
    return json().at(pointer).asString("");
  }

  /** The message id at a JSON Pointer, without angle brackets; empty if there is no usable one. */
  public String messageId(String pointer) {
    return normalizeMessageId(field(pointer));
  }

  /** As {@link #messageId}, from a header. */
  public String messageIdHeader(String name) {
    return normalizeMessageId(header(name));
  }

  static String normalizeMessageId(String text) {
    String id = text.strip();
    if (id.startsWith("<") && id.endsWith(">")) {
      id = id.substring(1, id.length() - 1);
    }
    return MESSAGE_ID.matcher(id).matches() ? id : "";
  }

  /**
   * Reports an error response with its fields {@code name} and {@code message} or {@code detail}.
   */
  public FailureReport failure() {
    String message = field("/message");
    return failure(field("/name"), message.isEmpty() ? field("/detail") : message);
  }

  /** Reports an error response; an empty message is replaced by the body. */
  public FailureReport failure(String errorName, String message) {
    String text = message.isEmpty() ? body : message;
    if (status == 413) {
      text = "The email is too large for the provider. " + text;
    }
    return FailureReport.http(status, errorName, text).withRetryAfter(retryAfter);
  }

  /** Omits the body, which may contain addresses. */
  @Override
  public String toString() {
    return "ApiResponse[status=" + status + "]";
  }
}
