package id.kabar.notification.deadletter;

import id.kabar.support.database.SqlFile;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Samples the unresolved dead letters periodically, so that a scrape runs no query. */
@Component
class DeadLetterMetrics {

  private static final String UNRESOLVED =
      SqlFile.read(DeadLetterMetrics.class, "count-unresolved.sql");

  private record Sample(double count, double seconds) {}

  private static final Sample UNKNOWN = new Sample(Double.NaN, Double.NaN);

  private final JdbcClient jdbc;
  private final DeadLetterQueries queries;
  private volatile Sample latest = UNKNOWN;
  private volatile double needingPerson = Double.NaN;

  DeadLetterMetrics(JdbcClient jdbc, DeadLetterQueries queries, MeterRegistry meters) {
    this.jdbc = jdbc;
    this.queries = queries;
    Gauge.builder("notification.dead_letters.needing_attention", () -> needingPerson)
        .description("Open dead letters on which a person must act")
        .register(meters);
    Gauge.builder("notification.dead_letters.open", () -> latest.count())
        .description("Dead letters in the state OPEN")
        .register(meters);
    Gauge.builder("notification.dead_letters.oldest", () -> latest.seconds())
        .description("Time since the last failure of the oldest dead letter in the state OPEN")
        .baseUnit("seconds")
        .register(meters);
  }

  @Scheduled(fixedDelayString = "${notification.dead-letters.sample-interval:15s}")
  void sample() {
    Sample open = UNKNOWN;
    double needing = Double.NaN;
    try {
      open = jdbc.sql(UNRESOLVED).query(Sample.class).single();
      needing = queries.countNeedingPerson();
    } finally {
      latest = open;
      needingPerson = needing;
    }
  }
}
