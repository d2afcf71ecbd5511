package id.kabar.orders.attachment;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;

/** The field {@code attachments} of a request: at least one valid file. */
public final class NewAttachments {

  private final List<NewAttachment> files;

  NewAttachments(List<NewAttachment> files) {
    this.files = List.copyOf(files);
  }

  @JsonValue // for the OpenAPI description
  List<NewAttachment> files() {
    return files;
  }
}
