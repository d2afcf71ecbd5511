package id.kabar.notification.inbox;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.restore.KeyWindows;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Dead-letters the emails that are due during an outage that has outlasted the hold. */
@Component
public class OutageHold {

  private static final String DEAD_LETTER_WAITING =
      SqlFile.read(OutageHold.class, "dead-letter-waiting.sql");

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final Map<String, String> parameters;

  OutageHold(QueueStatements statements, QueueMetrics metrics, EmailProviders providers) {
    this.statements = statements;
    this.metrics = metrics;
    this.parameters =
        Map.of(
            "detail",
            "the provider was unavailable for a long time",
            "lifetime",
            providers.claimLifetime().toString(),
            "keyWindows",
            KeyWindows.of(providers));
  }

  /** Dead-letters one batch. Returns whether there may be more. */
  public boolean deadLetterWaiting() {
    List<Cause> causes =
        statements.query(
            DEAD_LETTER_WAITING, parameters, (row, _) -> Cause.valueOf(row.getString("cause")));
    if (causes.isEmpty()) {
      return false;
    }
    causes.forEach(cause -> metrics.deadLettered(cause, 1));
    metrics.finished();
    return true;
  }
}
