package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The rows of the shop's outbox that have not become events.
 *
 * @param enabled false if order-service reads no such table
 * @param problem why the table cannot be read; the counts are then unknown
 * @param late whether a row has waited too long
 * @param rows the oldest 100 failed and the oldest 100 waiting rows
 * @param keepsOutcomes whether the table has the column {@code outcome}
 * @param keepsChanges whether it has all of support's corrections and erasures
 * @param recovered the reports, corrections and erasures that the responding instance has recovered
 * @param failingTasks that instance's periodic tasks that keep failing; only for alerts
 * @param unread null if it is unknown which rows order-service has read
 * @param acceptedAt when an operator accepted the period of the latest restore
 * @param restoredTo the time to which the latest restore of the last 30 days went back
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record ShopOutbox(
    boolean enabled,
    @Nullable String problem,
    long waiting,
    @Nullable Long oldestWaitingSeconds,
    boolean late,
    long failed,
    @Nullable Long oldestFailedSeconds,
    List<Row> rows,
    @Nullable UncheckedPeriod unchecked,
    @Nullable Boolean keepsOutcomes,
    @Nullable Boolean keepsChanges,
    @Nullable Map<String, Long> recovered,
    @JsonProperty(access = JsonProperty.Access.WRITE_ONLY) @Schema(hidden = true)
        List<String> failingTasks,
    @Nullable Unread unread,
    @Nullable Instant acceptedAt,
    @Nullable Instant restoredTo) {

  /** The range of the ids of the waiting rows that order-service has not read; null if none. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Unread(@Nullable Long firstId, @Nullable Long lastId) {}

  /** A restore may have lost reports of this period that Kabar can neither recover nor name. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record UncheckedPeriod(Instant from, Instant to) {}

  /** A waiting or failed row, without its payload. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  @Schema(name = "ShopOutboxRow")
  public record Row(
      long id,
      String type,
      @Nullable String orderNumber,
      @Nullable String reference,
      String status,
      Instant createdAt,
      @Nullable String error) {}

  public static ShopOutbox unreadable(String problem) {
    return new ShopOutbox(
        true, problem, 0, null, false, 0, null, List.of(), null, false, false, null, List.of(),
        null, null, null);
  }
}
