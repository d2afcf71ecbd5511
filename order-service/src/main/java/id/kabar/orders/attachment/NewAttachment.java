package id.kabar.orders.attachment;

import id.kabar.support.digest.Sha256;
import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/** A valid file of a request. */
@Schema(requiredProperties = {"name", "content"})
@SuppressWarnings("ArrayRecordComponent") // compared by its digest
record NewAttachment(
    @Schema(description = "The file name that the recipient sees", example = "invoice.pdf")
        String name,
    @Schema(description = "Derived from the name if omitted", example = "application/pdf")
        String contentType,
    @Schema(type = "string", format = "byte", description = "Base64", example = "JVBERi0xLjcK")
        byte[] content,
    @Schema(description = "For an image that the HTML shows as cid:ID", example = "logo")
        @Nullable String contentId) {

  String sha256() {
    return Sha256.hex(content);
  }

  /** Without the name, which may be personal. */
  @Override
  public String toString() {
    return "NewAttachment[" + content.length + " bytes]";
  }
}
