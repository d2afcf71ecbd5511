package id.kabar.relay.monitoring;

import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.relay.publish.Availability;
import id.kabar.relay.publish.Broker;
import id.kabar.support.database.ServerErrors;
import java.time.Duration;
import java.util.List;
import org.springframework.dao.DataAccessException;
import org.springframework.transaction.TransactionException;

/** Checks that the relay can read the outbox and that no events are held up in it. */
final class OutboxDiagnostic implements Diagnostic {

  private static final Duration OVERDUE = Duration.ofMinutes(1);

  private final OutboxMonitor monitor;
  private final Availability database;
  private final Broker broker;

  OutboxDiagnostic(OutboxMonitor monitor, Availability database, Broker broker) {
    this.monitor = monitor;
    this.database = database;
    this.broker = broker;
  }

  @Override
  public String name() {
    return "outbox";
  }

  @Override
  public List<Finding> run() {
    Availability.Outage outage = database.outage();
    if (outage != null && broker.outage() == null) { // without Kafka, no worker tries the database
      return List.of(
          Finding.error(
              "The relay cannot use the orders database: " + outage.reason(),
              "Fix that cause; publishing resumes automatically. If no connection succeeds, check PostgreSQL and spring.datasource.*."));
    }
    try {
      return List.of(assess(monitor.measureNow()));
    } catch (DataAccessException | TransactionException e) {
      return List.of(
          Finding.error(
              "Cannot read the outbox in the orders database: "
                  + ServerErrors.quote(e).orElse(e.getMostSpecificCause().getMessage()),
              "Check PostgreSQL and spring.datasource.*. order-service creates the tables at its first start."));
    }
  }

  private static Finding assess(OutboxStatus outbox) {
    if (outbox.parked() > 0) {
      return Finding.error(
          "Parked events: " + outbox.parked() + ". Later events of their orders are blocked.",
          "See the cause with `kabar outbox parked`, then retry or discard them.");
    }
    if (outbox.pausedSince() != null) {
      return Finding.warning(
          "Publishing was paused at " + outbox.pausedSince() + ".", "Run `kabar outbox resume`.");
    }
    if (outbox.oldestDue().compareTo(OVERDUE) > 0) {
      return Finding.error(
          "The oldest event has been due for " + outbox.oldestDue().toSeconds() + " s.",
          "Check Kafka, and see the relay's /actuator/health and log.");
    }
    return Finding.ok("No events are parked or overdue.");
  }
}
