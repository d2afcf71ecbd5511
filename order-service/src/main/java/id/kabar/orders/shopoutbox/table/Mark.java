package id.kabar.orders.shopoutbox.table;

import id.kabar.orders.shopoutbox.report.AddressHash;
import id.kabar.orders.shopoutbox.report.Outcome;
import id.kabar.orders.shopoutbox.report.Reports;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * What Kabar writes to a row of the shop's outbox after it has tried to apply the row. {@link
 * ShopOutboxSql} lists the meanings of {@code dueAt} and {@code waited}.
 *
 * @param erased whether the payload is an erased person's, and must be removed
 */
public record Mark(
    Row row,
    String status,
    @Nullable String error,
    @Nullable String warnings,
    long dueAt,
    long waited,
    boolean erased) {

  /** The {@code error} of a row that an erasure has blanked. */
  public static final String ERASED = "erased";

  /** The {@code waited_ms} of a done row that a recovery looks up in {@code applied_row}. */
  private static final long RECORDED = 1;

  private static final long NOT_RECORDED = 0;

  private static final int TEXT_LENGTH = 4000;

  public static Mark done(Row row, List<String> warnings, long now) {
    String text = warnings.isEmpty() ? null : String.join("\n", warnings);
    return new Mark(row, "done", null, text, now, RECORDED, false);
  }

  /** Done, without a payload from which a recovery could bring the person's data back. */
  public static Mark erased(Row row, List<String> warnings, long now) {
    return new Mark(row, "done", ERASED, String.join("\n", warnings), now, NOT_RECORDED, true);
  }

  public static Mark failed(Row row, String error) {
    return failed(row, error, takenOf(row), AddressHash.NONE);
  }

  private static Mark failed(Row row, String error, @Nullable String taken, AddressHash address) {
    return new Mark(row, "failed", error, taken, Schedule.AT_ONCE, address.stored(), false);
  }

  /**
   * A correction keeps the hash of its address, so that its retry shows whether that was edited.
   *
   * @param neverApplied whether it cannot have caused an email, so that a retry is a first attempt
   */
  public static Mark rejected(
      Row row, Outcome.Rejected rejection, byte @Nullable [] payload, boolean neverApplied) {
    String taken = neverApplied ? null : takenOf(row);
    if (rejection.erased()) {
      String error =
          rejection.error() + " The payload was removed, as the order is erased. Dismiss the row.";
      return new Mark(
          row, "failed", error, taken, Schedule.AT_ONCE, AddressHash.NONE.stored(), true);
    }
    AddressHash address = row.hasType("correction") ? AddressHash.of(payload) : AddressHash.NONE;
    return failed(
        row, rejection.error(), taken, rejection.dispute() ? AddressHash.DISPUTED : address);
  }

  /** Keeps the hash of the earlier failure, which cannot be computed without the payload. */
  public static Mark withoutPayload(Row row) {
    String error = "The row no longer has a payload. " + Reports.ADVICE_WITHOUT_PAYLOAD;
    return failed(row, error, takenOf(row), row.failedWith());
  }

  /** The wait replaces any address hash, because {@code waited_ms} holds only one of the two. */
  public static Mark postponed(Row row, String reason, long dueAt, long waited) {
    return new Mark(row, "waiting", reason, takenOf(row), dueAt, waited, false);
  }

  private static @Nullable String takenOf(Row row) {
    return row.taken() == null ? null : row.taken().stored();
  }

  public boolean isDone() {
    return status.equals("done");
  }

  public boolean isFinal() {
    return !status.equals("waiting");
  }

  public SqlParameterSource parameters(boolean keepPayload) {
    return new MapSqlParameterSource()
        .addValue("id", row.id())
        .addValue("status", status)
        .addValue("error", Ascii.escape(error, TEXT_LENGTH), Types.VARCHAR)
        .addValue("warnings", Ascii.escape(warnings, TEXT_LENGTH), Types.VARCHAR)
        .addValue("orderNumber", row.orderNumber(), Types.VARCHAR)
        .addValue("keepPayload", !erased && (keepPayload || !isDone()))
        .addValue("due", dueAt)
        .addValue("waited", waited);
  }
}
