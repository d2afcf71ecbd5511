package id.kabar.notification.attachment;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The content that the shop has written for an email, as order-service has validated it.
 *
 * @param replyTo an address, with or without a name
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record Message(
    @JsonSetter(nulls = Nulls.FAIL) String subject,
    @Nullable String text,
    @Nullable String html,
    @Nullable String fromName,
    @Nullable String replyTo,
    @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> headers) {

  /** Without the content, which may be private. */
  @Override
  public String toString() {
    return "Message";
  }
}
