package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import org.jspecify.annotations.Nullable;

/**
 * An attachment without its content.
 *
 * @param name null once the file has expired or was erased, and where customer data is masked
 * @param size in bytes
 * @param available whether the content still exists
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record AttachmentSummary(
    @Nullable String name, String contentType, long size, boolean available) {

  public AttachmentSummary withoutName() {
    return new AttachmentSummary(null, contentType, size, available);
  }
}
