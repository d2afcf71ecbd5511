package id.kabar.orders.attachment;

import id.kabar.orders.api.FieldReader;
import id.kabar.orders.security.GivenCallers;
import java.util.Base64;
import java.util.Random;

/** Files as requests carry them. */
public final class GivenAttachments {

  private GivenAttachments() {}

  /** Reads the files of the shop, without a Spring context. */
  public static FieldReader<?> reader() {
    return new AttachmentsReader(GivenCallers.shop());
  }

  public static byte[] bytes(int size) {
    byte[] bytes = new byte[size];
    new Random(size).nextBytes(bytes);
    return bytes;
  }

  /** The JSON field for {@link #bytes}, with line breaks and with slashes escaped as PHP does. */
  public static String field(int size) {
    String content = Base64.getMimeEncoder().encodeToString(bytes(size));
    return "\"attachments\": [{\"name\": \"invoice.bin\", \"content\": \""
        + content.replace("\r\n", "\\r\\n").replace("/", "\\/")
        + "\"}]";
  }
}
