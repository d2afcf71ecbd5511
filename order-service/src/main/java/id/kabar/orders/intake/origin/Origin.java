package id.kabar.orders.intake.origin;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** How a report has arrived: as an HTTP request, or as a row of the shop's outbox. */
public sealed interface Origin permits Origin.Http, RowOrigin {

  enum Http implements Origin {
    REQUEST
  }

  /** Returns the reported time, or else that of the row; null for a request without one. */
  default @Nullable Instant timeOf(@Nullable Instant reported) {
    return reported;
  }

  /** This origin for a report that has the given time, or none. */
  default Origin reporting(@Nullable Instant reported) {
    return this;
  }
}
