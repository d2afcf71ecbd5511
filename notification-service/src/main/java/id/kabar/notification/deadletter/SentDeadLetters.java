package id.kabar.notification.deadletter;

import id.kabar.support.database.SqlFile;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Resolves dead letters that arrived through the topic after their emails were sent, and bounces
 * that a resend has replaced.
 */
@Component
public class SentDeadLetters {

  private static final Logger log = LoggerFactory.getLogger(SentDeadLetters.class);

  private static final String RESOLVE = SqlFile.read(SentDeadLetters.class, "resolve-sent.sql");

  private final JdbcClient jdbc;
  private final DeadLetterRules rules;

  SentDeadLetters(JdbcClient jdbc, DeadLetterRules rules) {
    this.jdbc = jdbc;
    this.rules = rules;
  }

  public void resolve() {
    jdbc.sql(RESOLVE).params(rules.parameters()).query().singleRow();
  }

  /** As often as the metrics are sampled, so that they count such a dead letter at most once. */
  @Scheduled(fixedDelayString = "${notification.dead-letters.sample-interval:15s}")
  void resolvePeriodically() {
    try {
      resolve();
    } catch (DataAccessException e) {
      log.debug("Failed to resolve the dead letters of sent emails", e);
    }
  }
}
