package id.kabar.orders.order;

import io.swagger.v3.oas.annotations.media.Schema;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.UUID;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;

/** The audit record of a corrected address. The addresses themselves are in the order. */
@Entity
@Immutable
class AddressCorrection {

  /**
   * A correction in an order's history.
   *
   * @param caller the subject of the request's token; null if the API is open
   */
  @Schema(name = "CorrectionView")
  record View(
      Instant correctedAt,
      @Nullable String caller,
      @Nullable String requestedBy,
      @Nullable String reason) {}

  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  @Nullable Long id;

  UUID orderId;
  private Instant correctedAt;
  private @Nullable String caller;
  private @Nullable String requestedBy;
  private @Nullable String reason;

  @SuppressWarnings("NullAway.Init") // Hibernate sets the fields
  protected AddressCorrection() {}

  AddressCorrection(UUID orderId, CorrectAddress request, @Nullable String caller, Instant now) {
    this.orderId = orderId;
    this.correctedAt = now;
    this.caller = caller;
    this.requestedBy = request.requestedBy();
    this.reason = request.reason();
  }

  View view() {
    return new View(correctedAt, caller, requestedBy, reason);
  }
}
