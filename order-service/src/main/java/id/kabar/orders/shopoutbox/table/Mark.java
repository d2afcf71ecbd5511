package id.kabar.orders.shopoutbox.table;

import id.kabar.orders.report.AddressHash;
import id.kabar.orders.report.Outcome;
import id.kabar.orders.report.Reports;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/**
 * What is written to a row after an attempt. {@link ShopOutboxSql} lists the meanings of the two
 * numbers.
 */
public record Mark(
    Row row,
    String status,
    @Nullable String error,
    @Nullable String warnings,
    long dueAt,
    long waited) {

  /** The {@code error} of a row that an erasure has blanked. */
  public static final String ERASED = "erased";

  /** The {@code waited_ms} of a done row that a recovery looks up in {@code applied_row}. */
  private static final long RECORDED = 1;

  private static final long NOT_RECORDED = 0;

  private static final int TEXT_LENGTH = 4000;

  public static Mark done(Row row, List<String> warnings, long now) {
    return new Mark(
        row, "done", null, warnings.isEmpty() ? null : String.join("\n", warnings), now, RECORDED);
  }

  /** Done, without a payload from which a recovery could bring the person's data back. */
  public static Mark erased(Row row, List<String> warnings, long now) {
    return new Mark(row, "done", ERASED, String.join("\n", warnings), now, NOT_RECORDED);
  }

  public static Mark failed(Row row, String error) {
    return failed(row, error, takenOf(row), AddressHash.NONE);
  }

  private static Mark failed(Row row, String error, @Nullable String taken, AddressHash address) {
    return new Mark(row, "failed", error, taken, Schedule.AT_ONCE, address.stored());
  }

  /**
   * A correction keeps the hash of its address, so that its retry shows whether that was edited.
   *
   * @param neverApplied whether it cannot have caused an email, so that a retry is a first attempt
   */
  public static Mark rejected(
      Row row, Outcome.Rejected rejection, byte @Nullable [] payload, boolean neverApplied) {
    AddressHash address = row.hasType("correction") ? AddressHash.of(payload) : AddressHash.NONE;
    return failed(
        row,
        rejection.error(),
        neverApplied ? null : takenOf(row),
        rejection.dispute() ? AddressHash.DISPUTED : address);
  }

  /** Keeps the hash of the earlier failure, which cannot be computed without the payload. */
  public static Mark withoutPayload(Row row) {
    String error = "The row no longer has a payload. " + Reports.ADVICE_WITHOUT_PAYLOAD;
    return failed(row, error, takenOf(row), row.failedWith());
  }

  /** The wait replaces any address hash, because version 0.7.0 would read a hash as a wait. */
  public static Mark postponed(Row row, String reason, long dueAt, long waited) {
    return new Mark(row, "waiting", reason, takenOf(row), dueAt, waited);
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
        .addValue("keepPayload", keepPayload && error == null)
        .addValue("due", dueAt)
        .addValue("waited", waited);
  }
}
