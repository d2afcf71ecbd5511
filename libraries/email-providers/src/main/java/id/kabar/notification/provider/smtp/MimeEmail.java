package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.settings.Mailbox;
import id.kabar.support.mime.RawMessage;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMultipart;
import jakarta.mail.internet.MimeUtility;
import java.io.UnsupportedEncodingException;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Builds the MIME format of an email from its fields. */
final class MimeEmail extends SmtpEmail {

  private final @Nullable Mailbox replyTo;
  private final String id;
  private final long minimumSize;

  /**
   * Builds the message.
   *
   * @throws IllegalArgumentException if an address is invalid
   */
  MimeEmail(UUID key, Email email, Map<String, String> extraHeaders, Instant now)
      throws MessagingException, UnsupportedEncodingException {
    super(Mailbox.parse(email.from()), Mailbox.ofAddress(email.to()));
    replyTo = email.replyTo() == null ? null : Mailbox.parse(email.replyTo());
    id = from.messageId(key);
    setMailbox("From", from);
    setMailbox("To", to);
    if (replyTo != null) {
      setMailbox("Reply-To", replyTo);
    }
    setSubject(oneLine(email.subject()), "UTF-8");
    setSentDate(Date.from(now));
    setTextHeaders(email.headers());
    setTextHeaders(extraHeaders);
    setContent(content(email));
    minimumSize =
        Attachment.totalBytes(email.attachments()) / 57 * 78
            + email.text().length()
            + email.html().length();
    saveChanges();
  }

  @Override
  String id() {
    return id;
  }

  /** A byte per character of the bodies, and a line of 78 bytes for every 57 of the attachments. */
  @Override
  long minimumSize() {
    return minimumSize;
  }

  @Override
  boolean senderNeedsUtf8() {
    return super.senderNeedsUtf8() || (replyTo != null && !replyTo.hasAsciiAddress());
  }

  @Override
  protected void updateMessageID() throws MessagingException {
    setHeader("Message-ID", id);
  }

  private void setMailbox(String header, Mailbox mailbox) throws MessagingException {
    setHeader(header, MimeUtility.fold(header.length() + 2, mailbox.encoded()));
  }

  private void setTextHeaders(Map<String, String> values) throws MessagingException {
    for (var header : values.entrySet()) {
      setHeader(header.getKey(), RawMessage.encoded(header.getValue()));
    }
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\p{Cc}+", " ");
  }

  /** Inline files are related to the HTML alone (RFC 2387), and the others follow both bodies. */
  private static MimeMultipart content(Email email) throws MessagingException {
    List<Attachment> inline =
        email.attachments().stream().filter(file -> file.contentId() != null).toList();
    List<Attachment> others =
        email.attachments().stream().filter(file -> file.contentId() == null).toList();
    MimeBodyPart html = part(email.html(), "html");
    if (!inline.isEmpty()) {
      html = part(withFiles("related; type=\"text/html\"", html, inline));
    }
    var alternatives = new MimeMultipart("alternative", part(email.text(), "plain"), html);
    return others.isEmpty() ? alternatives : withFiles("mixed", part(alternatives), others);
  }

  private static MimeMultipart withFiles(String subtype, MimeBodyPart first, List<Attachment> files)
      throws MessagingException {
    var parts = new MimeMultipart(subtype, first);
    for (Attachment file : files) {
      parts.addBodyPart(new AttachmentPart(file));
    }
    return parts;
  }

  private static MimeBodyPart part(MimeMultipart content) throws MessagingException {
    MimeBodyPart part = new MimeBodyPart();
    part.setContent(content);
    return part;
  }

  private static MimeBodyPart part(String text, String subtype) throws MessagingException {
    MimeBodyPart part = new MimeBodyPart();
    part.setText(text, "UTF-8", subtype);
    return part;
  }
}
