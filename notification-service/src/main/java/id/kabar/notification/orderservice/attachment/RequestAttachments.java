package id.kabar.notification.orderservice.attachment;

import id.kabar.notification.event.ParsedEvent;
import java.util.UUID;

/**
 * The files that an event announces.
 *
 * @param event under which order-service keeps them: the original of a resend or of the shop's copy
 */
public record RequestAttachments(UUID event, int count) {

  public static RequestAttachments of(ParsedEvent event) {
    return new RequestAttachments(event.original(), event.fields().attachmentCount());
  }

  public boolean isEmpty() {
    return count <= 0;
  }
}
