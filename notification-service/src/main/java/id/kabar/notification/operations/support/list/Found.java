package id.kabar.notification.operations.support.list;

import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A requested email as order-service identifies it. */
public record Found(UUID id, UUID eventId, @Nullable UUID orderId, Instant at) {

  UUID aggregateId() {
    return orderId == null ? id : orderId;
  }
}
