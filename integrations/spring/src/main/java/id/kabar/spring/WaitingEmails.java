package id.kabar.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Checks every five minutes, on its own thread, whether Kabar takes the application's rows. */
final class WaitingEmails implements SmartLifecycle {

  /**
   * Actuator's overall status ignores WAITING, which it does not know, and prefers UP to UNKNOWN.
   */
  enum Status {
    UP,
    WAITING,
    UNKNOWN
  }

  record Finding(Status status, String message, Instant checkedAt) {}

  private static final Log log = LogFactory.getLog(WaitingEmails.class);
  private static final Duration INTERVAL = Duration.ofMinutes(5);
  private static final String OVERDUE =
      """
      select 1 from kabar_outbox
      where status = 'waiting' and type = 'email' and created_at < NOW - interval '5' minute
      limit 1
      """;

  private final Databases databases;
  // Not a bean, which would replace the application's default scheduler.
  private final ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
  private volatile boolean running;
  private volatile @Nullable Finding latest;

  WaitingEmails(Databases databases) {
    this.databases = databases;
    scheduler.setDaemon(true);
    scheduler.setThreadNamePrefix("kabar-waiting-emails-");
    scheduler.setWaitForTasksToCompleteOnShutdown(true); // an interrupt would close an H2 file
    scheduler.setAwaitTerminationSeconds(1);
  }

  /** Returns null before the first check has ended. */
  @Nullable Finding latest() {
    return latest;
  }

  synchronized void check() {
    Finding previous = latest;
    Finding finding = find();
    // A role that can only insert fails every check, so only the first failure is logged.
    boolean changed = previous == null || previous.status() != finding.status();
    if (finding.status() == Status.WAITING || (finding.status() == Status.UNKNOWN && changed)) {
      log.warn(finding.message());
    }
    latest = finding;
  }

  private Finding find() {
    List<String> overdue = new ArrayList<>();
    Map<String, Exception> failures = new LinkedHashMap<>();
    Map<String, DataSource> all = databases.byName();
    for (var database : all.entrySet()) {
      try (Connection connection = database.getValue().getConnection()) {
        String sql = OVERDUE.replace("NOW", Dialect.of(connection).now());
        if (!Dialect.query(connection, sql, row -> true).isEmpty()) {
          overdue.add(database.getKey());
        }
      } catch (SQLException | RuntimeException failure) {
        failures.put(database.getKey(), failure);
      }
    }
    Instant now = Instant.now();
    if (!overdue.isEmpty()) {
      return new Finding(
          Status.WAITING,
          "Emails have waited in kabar_outbox for over five minutes"
              + (all.size() > 1 ? ", in the databases " + overdue : "")
              + ". Kabar is down, overloaded or connected to another database; run `kabar doctor`.",
          now);
    }
    return failures.isEmpty()
        ? new Finding(Status.UP, "No email has waited in kabar_outbox for five minutes.", now)
        : new Finding(Status.UNKNOWN, "Failed to check for waiting emails: " + failures, now);
  }

  @Override
  @SuppressWarnings("FutureReturnValueIgnored") // the scheduler logs a failure and continues
  public void start() {
    scheduler.initialize();
    scheduler.scheduleWithFixedDelay(this::check, INTERVAL);
    running = true;
  }

  @Override
  public void stop() {
    running = false;
    scheduler.shutdown();
  }

  @Override
  public boolean isRunning() {
    return running;
  }
}
