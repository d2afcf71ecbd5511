package id.kabar.notification.erasure;

import id.kabar.operators.StoredAddress;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Overwrites a customer's data in queued events, dead letters and operators' notes. */
@Component
public class CustomerData {

  private static final String ERASE_FROM_REASONS =
      """
      with letters as (
          update dead_letter_audit
          set reason = regexp_replace(reason, :pattern, 'erased', 'g')
          where reason ~ :pattern
      ), replays as (
          update replay_job
          set reason = regexp_replace(reason, :pattern, 'erased', 'g')
          where reason ~ :pattern
      ), emails as (
          update resend
          set reason = regexp_replace(reason, :pattern, 'erased', 'g')
          where reason ~ :pattern
      ), orders as (
          update provider_audit
          set reason = regexp_replace(reason, :pattern, 'erased', 'g')
          where reason ~ :pattern
      )
      update provider
      set manual_reason = regexp_replace(manual_reason, :pattern, 'erased', 'g')
      where manual_reason ~ :pattern
      """;

  /** Any other dead letter, such as a bounce, is discarded: resolved would count as sent. */
  private static final String CLOSE_DEAD_LETTER =
      """
      with erased as (
          update processed_event
          set state = 'ERASED', unknown_since = null, unknown_provider = null, closed_at = now()
          where event_id = (select event_id from dead_letter where id = :id and state = 'OPEN')
            and state in ('UNSENT', 'ERASED')
          returning true
      )
      update dead_letter
      set state = case when exists (select from erased) then 'RESOLVED' else 'DISCARDED' end, settled_at = now()
      where id = :id and state = 'OPEN'
      """;

  private final JdbcClient jdbc;

  CustomerData(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  public void eraseWaiting(UUID eventId, byte[] replacement) {
    jdbc.sql("update inbox set payload = ? where event_id = ?")
        .params(replacement, eventId)
        .update();
  }

  public void eraseDeadLetter(long id, byte[] replacement) {
    jdbc.sql("update dead_letter set payload = ? where id = ? and payload is not null")
        .params(replacement, id)
        .update();
  }

  /** Closes the open dead letter of an erased customer, so that its email is never sent. */
  public void closeDeadLetter(long id) {
    jdbc.sql(CLOSE_DEAD_LETTER).param("id", id).update();
  }

  /** Removes the address from the reasons that operators have typed. */
  public void eraseFromReasons(StoredAddress address) {
    jdbc.sql(ERASE_FROM_REASONS).param("pattern", address.pattern()).update();
  }
}
