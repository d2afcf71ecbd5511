package id.kabar.notification.provider.smtp;

import id.kabar.notification.settings.Mailbox;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import java.util.Properties;
import org.eclipse.angus.mail.smtp.SMTPMessage;

/** An email with its envelope, as a connection submits it. */
abstract class SmtpEmail extends SMTPMessage {

  private static final Session UTF8_HEADERS = utf8Session();

  final Mailbox from;
  final Mailbox to;

  SmtpEmail(Mailbox from, Mailbox to) {
    super(UTF8_HEADERS);
    this.from = from;
    this.to = to;
  }

  /** The Message-ID, which is the same in every attempt. */
  abstract String id();

  abstract long minimumSize();

  boolean hasAsciiBody() {
    return true;
  }

  /** For a server without 8BITMIME. */
  SmtpEmail inSevenBits() {
    return this;
  }

  String senderAddress() {
    return from.address();
  }

  /** Bypasses Jakarta Mail's parser, which reads some valid addresses as other mailboxes. */
  InternetAddress recipient() {
    InternetAddress recipient = new InternetAddress();
    recipient.setAddress(to.address());
    return recipient;
  }

  boolean recipientNeedsUtf8() {
    return !to.hasAsciiAddress();
  }

  boolean senderNeedsUtf8() {
    return !from.hasAsciiAddress();
  }

  /** Without this property Jakarta Mail writes the low byte of each character: "ł" becomes "B". */
  private static Session utf8Session() {
    Properties properties = new Properties();
    properties.setProperty("mail.mime.allowutf8", "true");
    return Session.getInstance(properties);
  }
}
