package id.kabar.notification.provider;

import id.kabar.notification.settings.Mailbox;
import java.util.List;
import java.util.Map;

/** Emails as a shop's own mailer writes them, at the limits that order-service allows. */
public final class GivenMessages {

  public static final String SENDER = "株式会社 \"緑茶\", <東京>";
  public static final String REPLY_NAME = "Help <3, \"Tea\" \\ Co.";

  public static final Map<String, String> HEADERS =
      Map.of(
          "List-Unsubscribe",
          "<https://toko.example/u?t=" + "a%2F".repeat(200) + ">, <mailto:u@toko.example>",
          "List-Unsubscribe-Post",
          "List-Unsubscribe=One-Click",
          "In-Reply-To",
          "<1042@toko.example>",
          "References",
          "<1041@toko.example> ".repeat(42) + "<1042@toko.example>");

  public static final Email JAPANESE =
      new Email(
          new Mailbox(SENDER, "shop@toko.example").quoted(),
          "budi@example.com",
          "ご注文🧾".repeat(125),
          "ありがとうございます。\n.\r\n..\n終",
          "<p>ありがとう</p>\r\n.\r\n",
          new Mailbox(REPLY_NAME, "help@toko.example").quoted(),
          HEADERS);

  public static final Attachment LOGO = logo("logo@toko.example");

  public static final Email WITH_LOGO =
      withBodies("text", "<img src=\"cid:logo@toko.example\">")
          .withAttachments(
              List.of(LOGO, GivenAttachments.random("invoice.pdf", "application/pdf", 100)));

  /** One MiB in very long lines, with lone dots and both kinds of line ends. */
  public static final Email LARGE =
      withBodies("a=b ".repeat(131_066) + "\n.\n.\r\n..\nend", "<p>緑茶!</p>".repeat(37_449));

  private GivenMessages() {}

  public static Attachment logo(String contentId) {
    return new Attachment("logo.png", "image/png", new byte[] {-119, 'P', 'N', 'G'}, contentId);
  }

  public static Email withBodies(String text, String html) {
    return new Email("shop@toko.example", "budi@example.com", "Paid", text, html);
  }
}
