package id.kabar.notification.operations.alerts;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Reads the time that {@code kabar backup} records. Before the first, no backup is expected. */
@Component
class BackupAge {

  /** A daily backup may take two hours longer than the previous one. */
  static final Duration OVERDUE_AFTER = Duration.ofHours(26);

  private static final String AGE =
      "select coalesce(extract(epoch from now() - max(completed_at)), 0)::bigint from last_backup";

  private final JdbcClient jdbc;
  private volatile double sampledSeconds = Double.NaN;

  BackupAge(JdbcClient jdbc, MeterRegistry meters) {
    this.jdbc = jdbc;
    Gauge.builder("notification.backup.age", () -> sampledSeconds)
        .description("Time since the last complete backup; 0 if none is recorded")
        .baseUnit("seconds")
        .register(meters);
  }

  Observation observe() {
    Duration age = read();
    return new Observation(
        Alert.BACKUP_OVERDUE,
        age.compareTo(OVERDUE_AFTER) > 0,
        "Hours since the last backup: " + age.toHours() + ".");
  }

  @Scheduled(fixedDelay = 1, timeUnit = TimeUnit.MINUTES)
  void sample() {
    try {
      sampledSeconds = (double) read().toSeconds();
    } catch (DataAccessException e) {
      sampledSeconds = Double.NaN;
      throw e;
    }
  }

  private Duration read() {
    return Duration.ofSeconds(jdbc.sql(AGE).query(Long.class).single());
  }
}
