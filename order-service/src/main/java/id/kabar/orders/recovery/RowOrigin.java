package id.kabar.orders.recovery;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The row that this thread applies. Like the trace, it reaches the event's headers without passing
 * through the use cases, and shows notification-service whether a lost server can have mailed it.
 */
public final class RowOrigin {

  private static final ScopedValue<RowOrigin> CURRENT = ScopedValue.newInstance();

  private final Instant createdAt;
  private final Instant takenAt;
  private final boolean recovered;
  private boolean timeIsNoEvidence;

  /**
   * Describes a row.
   *
   * @param takenAt no server has applied it earlier
   * @param recovered whether it was done, and this database had lost it
   * @param tableHasAllReports whether it cannot repeat a report that is lost without a trace
   */
  public RowOrigin(
      Instant createdAt, Instant takenAt, boolean recovered, boolean tableHasAllReports) {
    this.createdAt =
        createdAt.isBefore(takenAt) ? createdAt : takenAt; // a shop may write local time
    this.takenAt = takenAt;
    this.recovered = recovered;
    this.timeIsNoEvidence = tableHasAllReports;
  }

  public <T> T during(Supplier<T> useCase) {
    return ScopedValue.where(CURRENT, this).call(useCase::get);
  }

  /** Returns the reported time, or else that of the row; null for a request without one. */
  public static @Nullable Instant timeOf(@Nullable Instant reported) {
    if (reported != null || !CURRENT.isBound()) {
      return reported;
    }
    CURRENT.get().timeIsNoEvidence = true;
    return CURRENT.get().createdAt;
  }

  public static boolean isRecovering() {
    return CURRENT.isBound() && CURRENT.get().recovered;
  }

  static Optional<RowOrigin> current() {
    return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
  }

  Instant createdAt() {
    return createdAt;
  }

  Map<String, String> headers() {
    Map<String, String> headers = new HashMap<>();
    headers.put(recovered ? "kabar-recovered-from" : "kabar-taken-at", takenAt.toString());
    if (timeIsNoEvidence) {
      headers.put("kabar-ignore-reported-time", "true");
    }
    return headers;
  }
}
