package id.kabar.orders.order.history;

import id.kabar.orders.attachment.Attachments;
import id.kabar.orders.attachment.Attachments.EventWithFiles;
import id.kabar.orders.attachment.NewAttachments;
import id.kabar.orders.event.Event;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.outbox.Outbox;
import id.kabar.orders.values.customer.EmailAddress;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/** Turns an event into its form in the outbox, with its files and its origin. */
@Component
public class EventPublisher {

  /** An upper bound for everything in an event except items and data. */
  private static final int OTHER_FIELDS_BYTES = 16 * 1024;

  /** An event that the caller has stored, with its files. */
  public record NewEvent(Event event, Origin origin, @Nullable NewAttachments files) {}

  private final Attachments attachments;
  private final Outbox outbox;
  private final RecoveryState recovery;
  private final JsonMapper json;
  private final EventSettings settings;

  EventPublisher(
      Attachments attachments,
      Outbox outbox,
      RecoveryState recovery,
      JsonMapper json,
      EventSettings settings,
      MeterRegistry meters) {
    this.attachments = attachments;
    this.outbox = outbox;
    this.recovery = recovery;
    this.json = json;
    this.settings = settings;
    // Reported as 0 until the first event
    Event.types().forEach(type -> meters.counter("outbox.appended", "type", type));
  }

  /** Publishes the events in this order, and stores their files. */
  public void append(List<NewEvent> events) {
    outbox.append(attachments.store(events.stream().map(this::prepare).toList()));
  }

  private EventWithFiles prepare(NewEvent given) {
    Event event = given.event();
    if (event.addressee().customerEmail().equals(EmailAddress.EXPIRED)) {
      throw new CustomerDataExpired(event);
    }
    return new EventWithFiles(
        recovery.withOrigin(event.toOutboxEvent(json, settings.addresses()), given.origin()),
        given.files());
  }

  /** A stored event as it would be published now. */
  public Outbox.Event rebuild(Event event) {
    return recovery.withStoredOrigin(
        attachments.withSummary(event.toOutboxEvent(json, settings.addresses())));
  }

  <T> Recorded<T> recorded(
      T value, boolean created, @Nullable UUID eventId, @Nullable NewAttachments files) {
    return new Recorded<>(value, created, attachments.warningUnlessStored(eventId, files, created))
        .withEvent(eventId);
  }

  void requireRoomFor(int receiptBytes) {
    if (receiptBytes > 0 && settings.addresses()) {
      outbox.requireRoomFor(receiptBytes + OTHER_FIELDS_BYTES);
    }
  }
}
