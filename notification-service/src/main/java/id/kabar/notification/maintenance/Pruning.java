package id.kabar.notification.maintenance;

import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.QueueStatements;
import java.time.Duration;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Deletes data that is past its retention, in small batches. Each method returns a row count. */
@Component
public class Pruning {

  /** Per statement; the rest is left to the next run. */
  private static final int BATCHES_PER_RUN = 100;

  /**
   * An unknown outcome is kept until its dead letter is discarded: without the row, a late replay
   * could send a duplicate.
   */
  private static final String LEDGER =
      """
      delete from processed_event
      where state <> 'SENDING' and event_id = any(array(
          (select event_id from processed_event
           where state = 'SENT' and sent_at < now() - cast(:retention as interval)
           order by sent_at
           limit :batch)
          union all
          (select event_id from processed_event
           where closed_at < now() - cast(:retention as interval)
           order by closed_at
           limit :batch)
          union all
          (select event_id from processed_event p
           where state = 'UNSENT' and last_failed_at < now() - cast(:retention as interval)
             and not exists (select from inbox where event_id = p.event_id offset 0)
             and not exists (
                 select from dead_letter where event_id = p.event_id and state in ('OPEN', 'REPLAYED') offset 0)
             and (unknown_since is null or exists (
                 select from dead_letter where event_id = p.event_id and state = 'DISCARDED' offset 0))
           order by last_failed_at
           limit :batch)))
      """;

  private static final String PAYLOADS =
      """
      update dead_letter
      set payload = null
      where id = any(array(
          select id from dead_letter
          where settled_at < now() - cast(:retention as interval)
            and payload is not null
            and dead_letter_offset is not null
          order by settled_at
          limit :batch))
      """;

  /** Without its discarded dead letter, an unsent event would be sent when it is redelivered. */
  private static final String DEAD_LETTERS =
      """
      delete from dead_letter
      where id = any(array(
          select id from dead_letter d
          where settled_at < now() - cast(:retention as interval)
            and (select state from processed_event where event_id = d.event_id) is distinct from 'UNSENT'
          order by settled_at
          limit :batch))
      """;

  private static final String REPLAY_JOBS =
      "delete from replay_job where ended_at < now() - cast(:retention as interval)";

  /** The row links a resend to its original for as long as the ledger has the resend. */
  private static final String RESENDS =
      """
      delete from resend r
      where at < now() - cast(:retention as interval)
        and not exists (select from processed_event where event_id = r.event_id offset 0)
      """;

  private static final String UNRECORDED_EVENTS =
      """
      delete from unrecorded_event
      where event_id = any(array(
          select event_id from unrecorded_event
          where occurred_at < now() - cast(:retention as interval)
          order by occurred_at
          limit :batch))
      """;

  /** Instances of version 0.1.0 may write this marker after the migration has run. */
  private static final String CONVERT_ERASED =
      """
      update processed_event
      set state = 'ERASED', closed_at = sent_at, sent_at = null, provider_message_id = null
      where provider_message_id = 'erased'
      """;

  private final QueueStatements statements;
  private final NotificationSettings.Ledger settings;

  Pruning(QueueStatements statements, NotificationSettings settings) {
    this.statements = statements;
    this.settings = settings.ledger();
  }

  /** Removes first the customer data of closed dead letters, and later the dead letters. */
  public long pruneDeadLetters() {
    return prune(PAYLOADS, settings.addressRetention())
        + prune(DEAD_LETTERS, settings.closedDeadLetterRetention())
        + prune(REPLAY_JOBS, settings.closedDeadLetterRetention());
  }

  /**
   * Removes finished events from the ledger.
   *
   * @param topicRetention how long Kafka can redeliver an event; the ledger keeps it at least as
   *     long
   */
  public long pruneLedger(Duration topicRetention) {
    statements.update(CONVERT_ERASED, Map.of());
    Duration retention =
        topicRetention.compareTo(settings.retention()) > 0 ? topicRetention : settings.retention();
    return prune(LEDGER, retention)
        + prune(UNRECORDED_EVENTS, retention)
        + prune(RESENDS, settings.retention());
  }

  private long prune(String sql, Duration retention) {
    long total = 0;
    for (int batch = 0; batch < BATCHES_PER_RUN; batch++) {
      int rows =
          statements.update(
              sql, Map.of("retention", retention.toString(), "batch", settings.pruneBatch()));
      if (rows == 0) {
        break;
      }
      total += rows;
    }
    return total;
  }
}
