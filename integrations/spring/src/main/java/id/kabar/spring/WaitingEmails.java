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

/** Checks every five minutes, on its own thread, whether Kabar takes and sends the emails. */
final class WaitingEmails implements SmartLifecycle {

  /** Actuator's overall status ignores the last two, whereas its own UNKNOWN may override UP. */
  enum Status {
    UP,
    WAITING,
    UNCHECKED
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

  /**
   * Whether three late emails follow the newest row with an outcome. Fewer may be greylisted, or
   * late repeats. A table without outcomes proves nothing. No index has them, so only the ends of
   * the table are searched for one.
   */
  private static final String STALLED =
      """
      select count(*) - count(outcome) = 3 and (
        (select count(outcome) from (select outcome from kabar_outbox order by id limit 10000) head) > 0
        or (select count(outcome) from (select outcome from kabar_outbox order by id desc limit 10000) tail) > 0
      ) as stalled
      from (
        select outcome from kabar_outbox
        where outcome is not null
          or status = 'done' and type = 'email' and coalesce(error, '') <> 'erased' and created_at < NOW - interval '15' minute
        order by id desc limit 3
      ) newest
      """;

  private static final String HIDDEN =
      "select 1 where row_security_active('kabar_outbox') and not exists (select from kabar_outbox)";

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

  /** Returns null before the first check has ended, and while a later one hangs. */
  @Nullable Finding latest() {
    Finding finding = latest;
    Instant oldest = Instant.now().minus(INTERVAL.multipliedBy(2));
    return finding == null || finding.checkedAt().isBefore(oldest) ? null : finding;
  }

  synchronized void check() {
    Finding previous = latest;
    Finding finding = find();
    // A role that can only insert fails every check, so only the first failure is logged.
    boolean changed = previous == null || previous.status() != finding.status();
    if (finding.status() == Status.WAITING || (finding.status() == Status.UNCHECKED && changed)) {
      log.warn(finding.message());
    }
    latest = finding;
  }

  private Finding find() {
    List<String> overdue = new ArrayList<>();
    List<String> stalled = new ArrayList<>();
    Map<String, Exception> failures = new LinkedHashMap<>();
    Map<String, DataSource> all = databases.byName();
    for (var database : all.entrySet()) {
      try {
        if (Databases.ask(database.getValue(), WaitingEmails::hasOverdueRow)) {
          overdue.add(database.getKey());
        } else if (Databases.ask(database.getValue(), WaitingEmails::isStalled)) {
          stalled.add(database.getKey());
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
    if (!stalled.isEmpty()) {
      return new Finding(
          Status.WAITING,
          "At least three emails in kabar_outbox have no outcome after 15 minutes, nor has any later row"
              + (all.size() > 1 ? ", in the databases " + stalled : "")
              + ". Kabar is paused, behind or down; run `kabar doctor`.",
          now);
    }
    return failures.isEmpty()
        ? new Finding(Status.UP, "No email has waited in kabar_outbox for five minutes.", now)
        : new Finding(Status.UNCHECKED, "Failed to check for waiting emails: " + failures, now);
  }

  private static boolean hasOverdueRow(Connection connection) throws SQLException {
    Dialect dialect = Dialect.of(connection);
    if (dialect == Dialect.POSTGRESQL
        && !Dialect.query(connection, HIDDEN, row -> true).isEmpty()) {
      throw new SQLException("Row-level security may hide the rows of kabar_outbox.");
    }
    return !Dialect.query(connection, OVERDUE.replace("NOW", dialect.now()), row -> true).isEmpty();
  }

  private static boolean isStalled(Connection connection) throws SQLException {
    String query = STALLED.replace("NOW", Dialect.of(connection).now());
    try {
      return Dialect.query(connection, query, row -> row.getBoolean(1)).contains(true);
    } catch (SQLException failure) {
      if (Dialect.isMissingColumn(failure)) {
        return false; // outcome is optional
      }
      throw failure;
    }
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
