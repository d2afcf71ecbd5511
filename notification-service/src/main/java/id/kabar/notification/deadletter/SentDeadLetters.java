package id.kabar.notification.deadletter;

import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Closes the dead letters on which nobody has to act: their emails were sent, erased or replaced by
 * a resend.
 */
@Component
public class SentDeadLetters {

  private static final String RESOLVE = SqlFile.read(SentDeadLetters.class, "resolve-sent.sql");

  private final QueueStatements statements;
  private final DeadLetterRules rules;

  SentDeadLetters(QueueStatements statements, DeadLetterRules rules) {
    this.statements = statements;
    this.rules = rules;
  }

  /** As often as the metrics are sampled, so that they count such a dead letter at most once. */
  @Scheduled(fixedDelayString = "${notification.dead-letters.sample-interval:15s}")
  public void resolve() {
    statements.update(RESOLVE, rules.parameters());
  }
}
