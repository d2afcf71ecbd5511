package id.kabar.orders.attachment;

import org.springframework.http.MediaType;

/**
 * How a message is stored. It is a row of {@code attachment}, so that every release expires and
 * erases it. Each form has its own position, which a release that does not know it never serves.
 */
public enum MessageForm {
  /** A subject and bodies. */
  FIELDS(AttachmentSql.MESSAGE, MediaType.APPLICATION_JSON_VALUE),
  /** A finished email. */
  MIME(AttachmentSql.MIME, "message/rfc822");

  final int position;
  final String contentType;

  MessageForm(int position, String contentType) {
    this.position = position;
    this.contentType = contentType;
  }

  static MessageForm at(int position) {
    return position == MIME.position ? MIME : FIELDS;
  }
}
