package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.FileNames;
import jakarta.activation.DataHandler;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeUtility;
import jakarta.mail.util.ByteArrayDataSource;

/**
 * An attachment in MIME format. It is always Base64-encoded, because other encodings change line
 * ends. Its name appears twice: in the standard form, and as encoded words for older clients.
 */
final class AttachmentPart extends MimeBodyPart {

  AttachmentPart(Attachment file) throws MessagingException {
    setDataHandler(
        new DataHandler(new ByteArrayDataSource(file.content(), "application/octet-stream")));
    String type = file.contentType() + "; name=\"" + FileNames.ascii(file.name()) + "\"";
    setHeader("Content-Type", MimeUtility.fold("Content-Type: ".length(), type));
    if (file.contentId() != null) {
      setContentID("<" + file.contentId() + ">");
    }
    String disposition = file.contentId() == null ? "attachment" : "inline";
    setHeader("Content-Disposition", disposition + ";\r\n " + FileNames.parameter(file.name()));
    setHeader("Content-Transfer-Encoding", "base64");
  }

  /** With {@code mail.smtp.allow8bitmime}, Jakarta Mail would decode a part that is text. */
  @Override
  public boolean isMimeType(String type) {
    return false;
  }
}
