package id.kabar.orders.attachment;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a request stores beside its event: at least one valid file, or a message. */
public final class NewAttachments {

  /**
   * The content of a message, and what lists and events show of it.
   *
   * @param subject null if no list may show it
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  public record Message(
      MessageForm form,
      byte[] content,
      @Nullable String subject,
      @Nullable String messageId,
      boolean bulk) {

    /** Subject and id take the two columns that are cleared with the content. */
    NewAttachment asFile() {
      return new NewAttachment(
          requireNonNullElse(subject, "message.json"), form.contentType, content, messageId);
    }
  }

  private final List<NewAttachment> files;
  private final @Nullable Message message;

  NewAttachments(List<NewAttachment> files, @Nullable Message message) {
    this.files = List.copyOf(files);
    this.message = message;
  }

  /** A message with the files of its request. */
  public static NewAttachments of(Message message, @Nullable NewAttachments attachments) {
    return new NewAttachments(attachments == null ? List.of() : attachments.files, message);
  }

  public boolean hasContentId(String id) {
    return files.stream().anyMatch(file -> id.equals(file.contentId()));
  }

  @Nullable Message message() {
    return message;
  }

  @JsonValue // for the OpenAPI description
  List<NewAttachment> files() {
    return files;
  }
}
