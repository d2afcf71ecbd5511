package id.kabar.notification.content.compose;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;

/** MIME messages, written with plain line feeds. */
public final class GivenMessage {

  private GivenMessage() {}

  static RawMessage of(String text) {
    return RawMessage.parse(text.getBytes(UTF_8));
  }

  static String text(RawMessage message) {
    return new String(message.toBytes(), UTF_8).replace("\r\n", "\n");
  }

  /** The text has further headers, an empty line and the body. */
  public static RawEmail email(String text, boolean confidential) {
    RawMessage message = of("From: billing@toko.example\nMessage-ID: <1@app>\n" + text);
    Mailbox sender = Mailbox.parse("no-reply@toko.example");
    return new RawEmail(message, sender, "ani@example.com", confidential, false);
  }
}
