package id.kabar.orders.email;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.orders.api.FieldReader;
import java.util.Base64;

/** Messages as requests carry them. */
public final class GivenMessages {

  private GivenMessages() {}

  /** The field {@code message} with this email, in the line breaks and escapes that PHP writes. */
  public static String mime(String email) {
    String base64 = Base64.getMimeEncoder().encodeToString(email.getBytes(UTF_8));
    return "\"message\": {\"mime\": \""
        + base64.replace("\r\n", "\\r\\n").replace("/", "\\/")
        + "\"}";
  }

  /** Reads messages without a Spring context. */
  public static FieldReader<?> reader() {
    return new MessageReader();
  }
}
