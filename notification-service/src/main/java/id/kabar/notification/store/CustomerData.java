package id.kabar.notification.store;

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

  private final JdbcClient jdbc;

  CustomerData(JdbcClient jdbc) {
    this.jdbc = jdbc;
  }

  /** Returns false if the email has left the inbox. */
  public boolean eraseWaiting(UUID eventId, byte[] replacement) {
    return jdbc.sql("update inbox set payload = ? where event_id = ?")
            .param(replacement)
            .param(eventId)
            .update()
        == 1;
  }

  /** Returns false if the dead letter has been pruned. */
  public boolean eraseDeadLetter(long id, byte[] replacement) {
    return jdbc.sql("update dead_letter set payload = ? where id = ?")
            .param(replacement)
            .param(id)
            .update()
        == 1;
  }

  /** Removes the address from the reasons that operators have typed. */
  public void eraseFromReasons(StoredAddress address) {
    jdbc.sql(ERASE_FROM_REASONS).param("pattern", address.pattern()).update();
  }
}
