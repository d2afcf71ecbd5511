package id.kabar.orders.outbox;

import java.util.Locale;
import org.springframework.util.unit.DataSize;

/**
 * Kafka would reject the event, so it is rejected here, together with the change that caused it.
 */
public final class EventTooLarge extends RuntimeException {

  EventTooLarge(long bytes, DataSize limit) {
    super(
        String.format(
            Locale.ROOT,
            "The event needs %d bytes with its headers, and the limit is %d. Send less data or raise outbox.max-payload.",
            bytes,
            limit.toBytes()));
  }
}
