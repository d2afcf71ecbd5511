package id.kabar.notification.provider;

/**
 * A file of an email.
 *
 * @param name in any script, without control characters or path separators
 * @param contentType a media type, such as {@code application/pdf}
 * @param content shared between emails, so it must not be modified
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
public record Attachment(String name, String contentType, byte[] content) {

  /** Omits the name, because this text may be logged. */
  @Override
  public String toString() {
    return "Attachment[" + contentType + ", " + content.length + " bytes]";
  }
}
