package id.kabar.notification.operations.maintenance;

import id.kabar.notification.recovery.deliveryreports.MailboxReports;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Deletes data that is past its retention, in small batches. Each method returns a row count. */
@Component
public class Pruning {

  /** Per statement; the rest is left to the next run. */
  private static final int BATCHES_PER_RUN = 100;

  private static final String LEDGER = SqlFile.read(Pruning.class, "prune-ledger.sql");
  private static final String PAYLOADS =
      SqlFile.read(Pruning.class, "prune-dead-letter-payloads.sql");
  private static final String DEAD_LETTERS = SqlFile.read(Pruning.class, "prune-dead-letters.sql");
  private static final String REPLAY_JOBS = SqlFile.read(Pruning.class, "prune-replay-jobs.sql");
  private static final String RESENDS = SqlFile.read(Pruning.class, "prune-resends.sql");
  private static final String UNRECORDED_EVENTS =
      SqlFile.read(Pruning.class, "prune-unrecorded-events.sql");
  private static final String REPORTED_EMAILS =
      SqlFile.read(Pruning.class, "prune-reported-emails.sql");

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
    Duration retention =
        topicRetention.compareTo(settings.retention()) > 0 ? topicRetention : settings.retention();
    return prune(LEDGER, retention)
        + prune(UNRECORDED_EVENTS, retention)
        + prune(REPORTED_EMAILS, retention)
        + prune(RESENDS, settings.retention());
  }

  private long prune(String sql, Duration retention) {
    long total = 0;
    for (int batch = 0; batch < BATCHES_PER_RUN; batch++) {
      int rows =
          statements.update(
              sql,
              Map.of(
                  "retention",
                  retention.toString(),
                  "batch",
                  settings.pruneBatch(),
                  "lookBack",
                  MailboxReports.LOOK_BACK.toString()));
      if (rows == 0) {
        break;
      }
      total += rows;
    }
    return total;
  }
}
