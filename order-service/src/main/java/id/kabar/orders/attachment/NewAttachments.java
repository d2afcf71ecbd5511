package id.kabar.orders.attachment;

import com.fasterxml.jackson.annotation.JsonValue;
import id.kabar.orders.api.InvalidField;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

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

  /**
   * The warnings of a request's fields, and the one from {@link Attachments#warningUnlessStored};
   * null if there are none.
   */
  public static @Nullable List<InvalidField> warnings(
      @Nullable List<InvalidField> ofFields, @Nullable String notStored) {
    if (notStored == null) {
      return ofFields;
    }
    List<InvalidField> all = new ArrayList<>(ofFields == null ? List.of() : ofFields);
    all.add(new InvalidField("attachments", notStored));
    return all;
  }
}
