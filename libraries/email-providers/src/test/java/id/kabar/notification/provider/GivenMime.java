package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.conversion.MimeConverter;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;

/** MIME messages to ani@example.com, written with plain line feeds. */
public final class GivenMime {

  /** Precedes the given headers and body of an email. */
  public static final String HEAD = "From: billing@toko.example\nMessage-ID: <1@app>\n";

  /** Leaves a derived body as its source is. The service tests the real derivation. */
  public static final MimeConverter CONVERTER = new MimeConverter(html -> html, text -> text);

  private GivenMime() {}

  public static RawMessage message(String text) {
    return RawMessage.parse(text.getBytes(UTF_8));
  }

  public static String text(RawMessage message) {
    return new String(message.toBytes(), UTF_8).replace("\r\n", "\n");
  }

  public static RawEmail email(String text) {
    return email(text, false, false);
  }

  public static RawEmail email(String text, boolean confidential, boolean bulk) {
    return new RawEmail(
        message(HEAD + text),
        Mailbox.parse("no-reply@toko.example"),
        "ani@example.com",
        confidential,
        bulk);
  }

  /** Each part has its headers, an empty line and its content. */
  public static String multipart(String subtype, String... parts) {
    String boundary = "b" + String.join("", parts).length() + "b";
    return "Content-Type: multipart/"
        + subtype
        + "; boundary="
        + boundary
        + "\n\n--"
        + boundary
        + "\n"
        + String.join("\n--" + boundary + "\n", parts)
        + "\n--"
        + boundary
        + "--\n";
  }
}
