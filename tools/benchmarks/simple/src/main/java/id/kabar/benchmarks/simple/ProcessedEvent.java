package id.kabar.benchmarks.simple;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;

/** An email that was sent. */
@Entity
class ProcessedEvent {

  @Id UUID orderId = new UUID(0, 0);
  String state = "SENT";
  Instant sentAt = Instant.EPOCH;
}
