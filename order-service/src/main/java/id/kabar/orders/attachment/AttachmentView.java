package id.kabar.orders.attachment;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** What is recorded about a file. */
public record AttachmentView(
    @Schema(description = "Null once expired or erased", example = "invoice.pdf")
        @Nullable String name,
    @Schema(example = "application/pdf") String contentType,
    @Schema(description = "In bytes, decoded") int size,
    @Schema(description = "In hexadecimal; null once erased") @Nullable String sha256,
    @Schema(description = "False once expired or erased") boolean available,
    @Schema(description = "Absent unless the HTML shows the file")
        @JsonInclude(JsonInclude.Include.NON_NULL)
        @Nullable String contentId) {

  boolean erased() {
    return sha256 == null;
  }
}
