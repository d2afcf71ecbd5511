package id.kabar.notification.orderservice.attachment;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.support.mime.RawMessage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The content that the shop has written for an email, as order-service has validated it. */
public sealed interface Message {

  /** A finished email. */
  record Mime(RawMessage email) implements Message {}

  /**
   * The fields from which Kabar builds an email.
   *
   * @param replyTo an address, with or without a name
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  record Fields(
      @JsonSetter(nulls = Nulls.FAIL) String subject,
      @Nullable String text,
      @Nullable String html,
      @Nullable String fromName,
      @Nullable String replyTo,
      @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, String> headers)
      implements Message {

    /** Without the content, which may be private. */
    @Override
    public String toString() {
      return "Message";
    }
  }
}
