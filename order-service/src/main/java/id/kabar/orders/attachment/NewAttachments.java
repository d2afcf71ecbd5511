package id.kabar.orders.attachment;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a request stores beside its event: at least one valid file, or a message. */
public final class NewAttachments {

  private final List<NewAttachment> files;
  private final @Nullable NewAttachment message;

  NewAttachments(List<NewAttachment> files, @Nullable NewAttachment message) {
    this.files = List.copyOf(files);
    this.message = message;
  }

  /** The content of a message, with the files of its request. */
  public static NewAttachments ofMessage(byte[] json, @Nullable NewAttachments attachments) {
    return new NewAttachments(
        attachments == null ? List.of() : attachments.files,
        new NewAttachment("message.json", "application/json", json, null));
  }

  @Nullable NewAttachment message() {
    return message;
  }

  @JsonValue // for the OpenAPI description
  List<NewAttachment> files() {
    return files;
  }
}
