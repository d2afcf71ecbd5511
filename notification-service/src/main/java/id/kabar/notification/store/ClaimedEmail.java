package id.kabar.notification.store;

import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.event.OrderPaid.UnreadableRecord;
import id.kabar.notification.event.StoredHeaders;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * An email that this instance may send, until the claim expires.
 *
 * @param claim which no other claim has: only with it the email is given back
 * @param trace the headers by which the trace of the payment goes on
 * @param failures attempts before this one that count
 * @param unknown earlier attempts that may have been accepted; null if there was none
 * @param othersWentSince whether the provider has accepted other emails since it failed
 * @param probe whether it tests if the provider has recovered
 * @param claimedAt by {@link System#nanoTime()}
 */
public record ClaimedEmail(
    OrderPaid paid,
    String claim,
    Map<String, String> trace,
    int failures,
    @Nullable UnknownAttempts unknown,
    boolean othersWentSince,
    boolean probe,
    long claimedAt) {

  /**
   * Attempts whose outcome nobody knows.
   *
   * @param since the earliest of them
   * @param ago how long ago that was, by the database's clock
   * @param keyWindowOver whether the provider may have forgotten its key
   */
  public record UnknownAttempts(
      OffsetDateTime since, Duration ago, int count, boolean keyWindowOver) {}

  /** What became of a claimed email. */
  public sealed interface Result {

    /**
     * The provider has accepted it.
     *
     * @param at by {@link System#nanoTime()}
     */
    record Sent(ClaimedEmail email, String messageId, long at) implements Result {}

    /**
     * It was not accepted.
     *
     * @param attempt null if nothing was tried: the email is given back as it was
     * @param failures attempts that count, this one included
     * @param forGood whether it leaves the inbox and becomes a dead letter
     * @param delay until the next attempt
     */
    record NotSent(
        ClaimedEmail email,
        @Nullable FailedAttempt attempt,
        int failures,
        boolean forGood,
        Duration delay)
        implements Result {}

    /**
     * Why an attempt did not end with an email known to be sent.
     *
     * @param detail for people; holds nothing of the record's content
     * @param providerStatus what the provider answered; null if it did not, or was not asked
     * @param outcomeUnknown whether the provider may have accepted the message all the same
     */
    record FailedAttempt(
        Cause cause, String detail, @Nullable Integer providerStatus, boolean outcomeUnknown) {}
  }

  /**
   * Reads a row of {@link InboxSql#CLAIM}.
   *
   * @throws UnreadableRecord if it holds no event, or another: a dead letter may come from anybody
   */
  static ClaimedEmail of(ResultSet row, String claim, boolean probe, long now) throws SQLException {
    Headers headers = StoredHeaders.read(row.getString("headers"));
    OrderPaid paid =
        OrderPaid.read(StoredHeaders.text(headers, "ce_type"), row.getBytes("payload"));
    if (!paid.eventId().equals(row.getObject("event_id", UUID.class))) {
      throw new UnreadableRecord("eventId is not that of its dead letter");
    }
    OffsetDateTime unknownSince = row.getObject("unknown_since", OffsetDateTime.class);
    return new ClaimedEmail(
        paid,
        claim,
        StoredHeaders.trace(headers),
        row.getInt("failures"),
        unknownSince == null
            ? null
            : new UnknownAttempts(
                unknownSince,
                Duration.ofMillis(row.getLong("unknown_for")),
                row.getInt("unknown_attempts"),
                row.getBoolean("key_window_over")),
        row.getBoolean("others_went_since"),
        probe,
        now);
  }
}
