package id.kabar.notification.recovery.redelivery;

import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.util.Map;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Writes one audit row for each dead letter that a replay job has reached. The rows outlive the
 * job. Histories do not wait for them, because they also show the items that are due.
 */
@Component
class ReplayAudit {

  private static final String AUDIT = SqlFile.read(ReplayAudit.class, "audit-replays.sql");

  private final QueueStatements statements;

  ReplayAudit(QueueStatements statements) {
    this.statements = statements;
  }

  @Scheduled(fixedDelay = 5_000)
  void auditReachedItems() {
    statements.update(AUDIT, Map.of());
  }
}
