package id.kabar.notification.attachment;

import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.StoredEvent;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The files that an event announces.
 *
 * @param event under which order-service keeps them: the original of a resend or of the shop's copy
 */
public record RequestAttachments(UUID event, int count) {

  public static RequestAttachments of(Envelope envelope) {
    StoredEvent payload = StoredEvent.of(envelope.data());
    UUID original =
        Stream.of("copyOf", "resendOf")
            .map(payload::uuid)
            .filter(Objects::nonNull)
            .findFirst()
            .orElse(envelope.eventId());
    return new RequestAttachments(original, payload.attachmentCount());
  }

  public boolean isEmpty() {
    return count <= 0;
  }
}
