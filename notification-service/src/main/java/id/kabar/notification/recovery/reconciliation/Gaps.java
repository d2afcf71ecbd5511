package id.kabar.notification.recovery.reconciliation;

import id.kabar.notification.settings.NotificationSettings;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * Keeps the period for which the balance is incomplete, for as long as the ledger's retention after
 * it was found. Several such periods are merged into one.
 */
@Component
class Gaps {

  private static final Logger log = LoggerFactory.getLogger(Gaps.class);

  private static final String RECORD = SqlFile.read(Gaps.class, "record-gap.sql");
  private static final String OVERLAPPING = SqlFile.read(Gaps.class, "overlapping-gap.sql");

  private final JdbcClient jdbc;
  private final Duration retention;

  Gaps(JdbcClient jdbc, NotificationSettings settings) {
    this.jdbc = jdbc;
    this.retention = settings.ledger().retention();
  }

  /** Records what the feed has deleted unread, and events so old that the ledger may have. */
  void recordIn(FeedPage page, Instant now) {
    if (page.expired() != null) {
      add(page.expired());
    }
    List<Instant> tooOld =
        page.events().stream()
            .map(FeedEvent::occurredAt)
            .filter(now.minus(retention)::isAfter)
            .sorted()
            .toList();
    if (!tooOld.isEmpty()) {
      add(new Gap(tooOld.getFirst(), tooOld.getLast()));
    }
  }

  Optional<Gap> overlapping(@Nullable Instant from, @Nullable Instant to) {
    return statement(OVERLAPPING, from, to).query(Gap.class).optional();
  }

  private void add(Gap gap) {
    if (statement(RECORD, gap.from(), gap.to()).update() == 1) {
      log.warn("{}", gap.describe());
    }
  }

  private JdbcClient.StatementSpec statement(
      String sql, @Nullable Instant from, @Nullable Instant to) {
    return jdbc.sql(sql)
        .param("from", Objects.toString(from, "-infinity"))
        .param("to", Objects.toString(to, "infinity"))
        .param("retention", retention.toString());
  }
}
