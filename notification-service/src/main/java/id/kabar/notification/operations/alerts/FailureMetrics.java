package id.kabar.notification.operations.alerts;

import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.status.Situation;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Counts the failed emails periodically, with wrong addresses apart from an operator's work. */
@Component
class FailureMetrics {

  private static final String FAILED = SqlFile.read(FailureMetrics.class, "failed-emails.sql");
  private static final String SENT =
      "select count(*) from (select from processed_event where state = 'SENT' and sent_at > now() - interval '1 hour' limit :limit) sent";

  /** The age is that of the oldest dead letter that needs an operator. */
  record Sample(long needingOperator, long oldestSeconds, WrongAddresses wrongAddresses) {}

  private record Group(
      Cause cause,
      @Nullable String reply,
      long open,
      long lastHour,
      long oldestSeconds,
      Instant latestAt) {}

  private final QueueStatements statements;
  private final DeadLetterRules rules;
  private volatile @Nullable Sample latest;

  FailureMetrics(QueueStatements statements, DeadLetterRules rules, MeterRegistry meters) {
    this.statements = statements;
    this.rules = rules;
    gauge("dead_letters.needing_operator", Sample::needingOperator)
        .description("Dead letters on which a person must act, except wrong addresses and opt-outs")
        .register(meters);
    gauge("dead_letters.needing_operator.oldest", Sample::oldestSeconds)
        .description("Time since the last failure of the oldest of them")
        .baseUnit("seconds")
        .register(meters);
    gauge("wrong_addresses.open", sample -> sample.wrongAddresses().open())
        .description("Dead letters with a wrong address that wait for support")
        .register(meters);
    gauge("wrong_addresses.last_hour", sample -> sample.wrongAddresses().lastHour())
        .description("Emails that failed for a wrong address in the last hour")
        .register(meters);
  }

  private Gauge.Builder<?> gauge(String name, Function<Sample, Number> value) {
    return Gauge.builder("notification." + name, () -> latest().map(value).orElse(Double.NaN));
  }

  /** Empty if the latest count has failed. */
  Optional<Sample> latest() {
    return Optional.ofNullable(latest);
  }

  long countSentInLastHour(long limit) {
    return statements.query(SENT, Map.of("limit", limit), (row, _) -> row.getLong(1)).getFirst();
  }

  @Scheduled(fixedDelayString = "${notification.dead-letters.sample-interval:15s}")
  void sample() {
    try {
      latest =
          sum(statements.query(FAILED, rules.parameters(), new DataClassRowMapper<>(Group.class)));
    } catch (DataAccessException e) {
      latest = null;
      throw e;
    }
  }

  private static Sample sum(List<Group> groups) {
    long needingOperator = 0;
    long oldest = 0;
    WrongAddresses wrong = WrongAddresses.NONE;
    for (Group each : groups) {
      Situation situation =
          each.reply() == null ? Situation.FAILED : Situation.ofFailure(each.cause(), each.reply());
      if (situation.isWrongAddress()) {
        long unsent = each.cause().isReported() ? 0 : each.lastHour();
        wrong = wrong.plus(each.open(), each.lastHour(), unsent, each.latestAt());
      } else if (situation != Situation.UNSUBSCRIBED) {
        needingOperator += each.open();
        oldest = Math.max(oldest, each.oldestSeconds());
      }
    }
    return new Sample(needingOperator, oldest, wrong);
  }
}
