package id.kabar.relay.operator;

import static id.kabar.relay.operator.OperatorProblems.requireReason;

import id.kabar.relay.monitoring.OutboxMonitor;
import id.kabar.relay.monitoring.OutboxStatus;
import id.kabar.relay.publish.Availability;
import id.kabar.relay.publish.Broker;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the outbox, and pauses and resumes all its relays. */
@RestController
@RequestMapping("/outbox")
record OutboxController(
    RelayPause pause, OutboxMonitor monitor, Broker broker, Availability database) {

  private static final Logger log = LoggerFactory.getLogger(OutboxController.class);

  /**
   * The outbox as it is.
   *
   * @param due of the first 1,000 events of each bucket, those that could be published now
   * @param relays with sessions on this outbox, of all replicas
   * @param workers database sessions that publish, of all relays
   * @param paused null while the relays may publish
   * @param kafkaOutage null unless this relay has found that it cannot publish to Kafka
   * @param databaseOutage null unless this relay's latest batch has failed in the database
   * @param doorbell whether this relay receives notifications: hears, deaf or off
   */
  record Status(
      long pending,
      long due,
      long parked,
      long oldestDueSeconds,
      int relays,
      int workers,
      RelayPause.@Nullable Pause paused,
      Availability.@Nullable Outage kafkaOutage,
      Availability.@Nullable Outage databaseOutage,
      String doorbell,
      int archiveDaysAhead,
      int replays,
      List<Bucket> buckets) {}

  /** A bucket as far as its first 1,000 events. */
  record Bucket(int bucket, int pending, int due, int parked, long oldestDueSeconds) {}

  /** Why all relays are paused or resumed. */
  record Reason(@Nullable String reason) {}

  /**
   * Whether all relays are paused.
   *
   * @param changed whether this request has changed it
   */
  record Switched(boolean paused, boolean changed) {}

  @Operation(operationId = "getOutboxStatus", summary = "Get the outbox status")
  @GetMapping
  Status status() {
    OutboxStatus outbox = monitor.measureNow();
    return new Status(
        outbox.pending(),
        outbox.due(),
        outbox.parked(),
        outbox.oldestDue().toSeconds(),
        outbox.relays(),
        outbox.workers(),
        pause.paused(),
        broker.outage(),
        database.outage(),
        monitor.wakeUpState(),
        outbox.archiveDaysAhead(),
        outbox.replays(),
        outbox.buckets().stream()
            .filter(one -> one.pending() > 0)
            .map(
                one ->
                    new Bucket(
                        one.bucket(),
                        one.pending(),
                        one.due(),
                        one.parked(),
                        one.oldestDue().toSeconds()))
            .toList());
  }

  /** Responds when no relay publishes any more. */
  @Operation(operationId = "pauseRelays", summary = "Pause all relays")
  @PostMapping("/pause")
  Switched pause(@RequestBody Reason why, Principal operator) {
    String reason = requireReason(why.reason(), "Pausing stops all relays and is audited");
    boolean changed = pause.pause(operator.getName(), reason);
    log.warn("Operator {}: all relays are paused: {}", operator.getName(), reason);
    return new Switched(true, changed);
  }

  @Operation(operationId = "resumeRelays", summary = "Resume all relays")
  @PostMapping("/resume")
  Switched resume(@RequestBody(required = false) @Nullable Reason why, Principal operator) {
    boolean changed = pause.resume(operator.getName(), why == null ? null : why.reason());
    log.info("Operator {}: all relays are resumed", operator.getName());
    return new Switched(false, changed);
  }
}
