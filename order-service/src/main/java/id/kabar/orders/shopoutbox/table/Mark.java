package id.kabar.orders.shopoutbox.table;

import id.kabar.orders.report.Outcome;
import id.kabar.orders.report.RelatedRow;
import java.sql.Types;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.namedparam.MapSqlParameterSource;
import org.springframework.jdbc.core.namedparam.SqlParameterSource;

/** What is written to a row after an attempt. */
public record Mark(
    Row row,
    String status,
    @Nullable String error,
    @Nullable String warnings,
    long dueAt,
    long waited) {

  /** The {@code error} of a row that an erasure has blanked. */
  public static final String ERASED = "erased";

  /** The {@code waited_ms} of an order or payment whose number belongs to another customer. */
  public static final long DISPUTE = Integer.MIN_VALUE;

  private static final int TEXT_LENGTH = 4000;

  public static Mark done(Row row, List<String> warnings, long now) {
    return new Mark(
        row, "done", null, warnings.isEmpty() ? null : String.join("\n", warnings), now, 1);
  }

  /** Done, without a payload from which a recovery could bring the person's data back. */
  public static Mark erased(Row row, List<String> warnings, long now) {
    return new Mark(row, "done", ERASED, String.join("\n", warnings), now, 0);
  }

  /** Resets the schedule, so that setting the status is all that a retry needs. */
  public static Mark failed(Row row, String error) {
    return new Mark(row, "failed", error, takenOf(row), 0, 0);
  }

  /**
   * A correction keeps what shows at its retry whether its address was edited.
   *
   * @param neverApplied whether it cannot have caused an email, so that a retry is a first attempt
   */
  public static Mark rejected(
      Row row, Outcome.Rejected rejection, byte @Nullable [] payload, boolean neverApplied) {
    long address = row.hasType("correction") ? RelatedRow.addressHash(payload) : 0;
    return new Mark(
        row,
        "failed",
        rejection.error(),
        neverApplied ? null : takenOf(row),
        0,
        rejection.dispute() ? DISPUTE : address);
  }

  /**
   * Keeps the sign of a dispute or of a correction's address, which only the payload could renew.
   */
  public static Mark withoutPayload(Row row) {
    String error = "The row no longer has a payload. Retry it with its payload, or dismiss it.";
    return new Mark(row, "failed", error, takenOf(row), 0, Math.min(row.waited(), 0));
  }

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
