package id.kabar.notification.provider;

import java.util.Objects;
import org.springframework.http.HttpHeaders;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A request to the webhook port that has not been authenticated yet. */
public final class WebhookRequest {

  private final HttpHeaders headers;
  private final byte[] body;

  public WebhookRequest(HttpHeaders headers, byte[] body) {
    this.headers = headers;
    this.body = body;
  }

  /** The first value of a header; empty if there is none. */
  public String header(String name) {
    return Objects.requireNonNullElse(headers.getFirst(name), "");
  }

  /** The body exactly as it was received, for verifying signatures. */
  public byte[] body() {
    return body.clone();
  }

  /**
   * Parses the body.
   *
   * @throws IllegalArgumentException if it is not JSON
   */
  public JsonNode json() {
    try {
      return JsonMapper.shared().readTree(body);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("the body is not JSON", e);
    }
  }
}
