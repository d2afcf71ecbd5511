package id.kabar.orders.order.correction;

import id.kabar.support.addresses.Reasons;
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
public class AddressCorrection {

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

  AddressCorrection(UUID orderId, NewCorrection correction, Instant now) {
    this.orderId = orderId;
    this.correctedAt = now;
    this.caller = correction.caller();
    this.requestedBy = correction.requestedBy();
    this.reason = Reasons.maskedOrNull(correction.reason());
  }

  public Instant correctedAt() {
    return correctedAt;
  }

  public @Nullable String caller() {
    return caller;
  }

  public @Nullable String requestedBy() {
    return requestedBy;
  }

  public @Nullable String reason() {
    return reason;
  }
}
