package id.kabar.notification.inbox;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.store.QueueMetrics;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Finishes the unsent emails whose {@code expiresAt} has passed. No claim returns them. */
@Component
class ExpiredEmails {

  private static final Logger log = LoggerFactory.getLogger(ExpiredEmails.class);

  private static final String CLOSE = SqlFile.read(ExpiredEmails.class, "close-expired.sql");
  private static final int BATCH = 200;

  private final QueueStatements statements;
  private final QueueMetrics metrics;
  private final LedgerCheckpoints checkpoints;
  private final String lifetime;

  ExpiredEmails(
      QueueStatements statements,
      QueueMetrics metrics,
      LedgerCheckpoints checkpoints,
      EmailProviders providers) {
    this.statements = statements;
    this.metrics = metrics;
    this.checkpoints = checkpoints;
    this.lifetime = providers.claimLifetime().toString();
  }

  /** For those that no claim meets: dead letters, and all emails while sending is suspended. */
  @Scheduled(fixedDelay = 30, timeUnit = TimeUnit.SECONDS)
  void closeAll() {
    while (closeBatch() >= BATCH) {}
  }

  /** Returns how many it closed. */
  int closeBatch() {
    Map<String, Object> parameters =
        Map.of("seen", checkpoints.requiredPosition(), "lifetime", lifetime, "limit", BATCH);
    int closed = statements.query(CLOSE, parameters, (row, _) -> row.getInt(1)).getFirst();
    if (closed > 0) {
      metrics.expired(closed);
      log.warn("Closed {} expired emails; `kabar emails --state EXPIRED` lists them", closed);
    }
    return closed;
  }
}
