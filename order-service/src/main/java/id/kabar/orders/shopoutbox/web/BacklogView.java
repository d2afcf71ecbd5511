package id.kabar.orders.shopoutbox.web;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.intake.recovery.RecoveryState.UncheckedPeriod;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rows of the shop's outbox that are not done. */
@Schema(name = "ShopOutbox")
record BacklogView(
    @Schema(description = "False if orders.shop-outbox.url is not set") boolean enabled,
    @Schema(description = "Why the table cannot be read; the counts are then 0")
        @Nullable String problem,
    @Schema(description = "Whether the table has all requested corrections and erasures")
        boolean keepsChanges,
    @Schema(description = "Since this instance started") ChangeRows.Recovered recovered,
    long waiting,
    @Nullable Long oldestWaitingSeconds,
    @Schema(description = "Whether a row has waited too long") boolean late,
    long failed,
    @Nullable Long oldestFailedSeconds,
    @Schema(description = "The oldest 100 failed rows, then the oldest 100 waiting rows")
        List<Row> rows,
    @Schema(description = "A restore may have lost reports of this period; also without a table")
        @Nullable UncheckedPeriod unchecked,
    @Schema(description = "Whether the table is readable and has the column outcome")
        boolean keepsOutcomes,
    @Schema(
            description =
                "The periodic tasks of this instance that keep failing; also without a table")
        List<String> failingTasks,
    @Schema(description = "The ids of the waiting rows that Kabar has not read; null if unknown")
        ShopOutbox.@Nullable Unread unread,
    @Schema(description = "When an operator accepted the period of the latest restore")
        @Nullable Instant acceptedAt,
    @Schema(description = "The time to which the latest restore of the last 30 days went back")
        @Nullable Instant restoredTo) {

  @Schema(name = "ShopOutboxRow")
  record Row(
      long id,
      String type,
      @Nullable String orderNumber,
      @Schema(description = "Of a failed email") @Nullable String reference,
      @Schema(allowableValues = {"waiting", "failed"}) String status,
      Instant createdAt,
      @Schema(description = "Why it failed, or what it waits for") @Nullable String error) {

    /** Any other text may be personal, as when the shop has swapped type and payload. */
    private static final Pattern TYPE = Pattern.compile("[A-Za-z_. -]{1,30}");

    static Row of(ShopOutbox.Entry row, @Nullable String reference) {
      String type = requireNonNullElse(row.type(), "").strip();
      return new Row(
          row.id(),
          TYPE.matcher(type).matches() ? type : "(invalid)",
          row.orderNumber(),
          reference,
          row.status(),
          row.createdAt(),
          row.error());
    }
  }

  static BacklogView of(
      boolean enabled,
      boolean keepsChanges,
      ChangeRows.Recovered recovered,
      ShopOutbox.Backlog backlog,
      List<Row> rows,
      @Nullable UncheckedPeriod unchecked,
      boolean keepsOutcomes,
      List<String> failingTasks,
      @Nullable Instant acceptedAt,
      @Nullable Instant restoredTo) {
    return new BacklogView(
        enabled,
        backlog.problem(),
        keepsChanges && backlog.problem() == null,
        recovered,
        backlog.waiting(),
        seconds(backlog.oldestWaiting()),
        backlog.late(),
        backlog.failed(),
        seconds(backlog.oldestFailed()),
        rows,
        unchecked,
        keepsOutcomes && backlog.problem() == null,
        failingTasks,
        backlog.unread(),
        acceptedAt,
        restoredTo);
  }

  private static @Nullable Long seconds(@Nullable Duration age) {
    return age == null ? null : age.toSeconds();
  }
}
