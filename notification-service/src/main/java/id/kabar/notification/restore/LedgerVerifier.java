package id.kabar.notification.restore;

import id.kabar.notification.settings.ReconciliationSettings;
import io.micrometer.core.instrument.Clock;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Compares the ledger's checkpoint with its copies in memory and in Kafka. After this instance has
 * started, and after a database restart, failover or restore, no email is claimed until this class
 * has verified the ledger.
 */
@Component
public class LedgerVerifier {

  private static final Logger log = LoggerFactory.getLogger(LedgerVerifier.class);

  /** Lets the other instances copy their last checkpoint to Kafka before it is compared. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final LedgerCheckpoints ledger;
  private final CheckpointCopy kafka;
  private final UnrecordedEvents unrecorded;
  private final Clock clock;
  private final Duration maxClockSkew;
  private final Counter rewinds;
  private volatile long inKafka;
  private String observedServer = "";
  private long observedAt;

  LedgerVerifier(
      LedgerCheckpoints ledger,
      CheckpointCopy kafka,
      UnrecordedEvents unrecorded,
      ReconciliationSettings settings,
      MeterRegistry meters) {
    this.ledger = ledger;
    this.kafka = kafka;
    this.unrecorded = unrecorded;
    this.clock = meters.config().clock();
    this.maxClockSkew = settings.maxClockSkew();
    this.rewinds =
        Counter.builder("notification.ledger.rewinds")
            .description("Times that the database was found to have lost records of sent emails")
            .register(meters);
  }

  /** Permits claims if the ledger is complete, or else first puts the affected emails in doubt. */
  public void verify() {
    ledger.advanceIfPending();
    long startedAt = clock.monotonicTime();
    // The copies are read first: a checkpoint that advances meanwhile is then never behind them.
    long copy = Math.max(readCopy(), ledger.highestSeen());
    ledger.noteCopy(copy);
    Checkpoint stored = ledger.read();
    observe(stored.server());
    if (isComparisonDue(stored, copy, startedAt)) {
      compare(stored, copy);
    }
  }

  private long readCopy() {
    try {
      inKafka = kafka.read();
    } catch (AuthorizationException reportedByCopyCheckpoint) {
      inKafka = 0; // a missing permission must not suspend sending permanently
    }
    return inKafka;
  }

  /** A new server starts the grace period. */
  private void observe(String server) {
    if (!server.equals(observedServer)) {
      observedServer = server;
      observedAt = clock.monotonicTime();
    }
  }

  /** The grace period counts only until the copy was requested. */
  private boolean isComparisonDue(Checkpoint stored, long copy, long copyRequestedAt) {
    if (stored.isVerified()) {
      return copy > stored.position();
    }
    return stored.isFirstCheck() || copyRequestedAt - observedAt >= GRACE.toNanos();
  }

  private void compare(Checkpoint stored, long copy) {
    boolean copyExpected = stored.hasSent() && !stored.isFirstCheck() && !stored.isDeclaredMoved();
    if (stored.isDeclaredRestored() || (copy == 0 && copyExpected)) {
      rewind(stored, copy, /* copyIsReliable= */ false);
    } else if (copy > stored.position()) {
      rewind(stored, copy, /* copyIsReliable= */ true);
    } else {
      confirm(stored);
    }
  }

  private void rewind(Checkpoint stored, long copy, boolean copyIsReliable) {
    unrecorded.collect(stored);
    ledger
        .recordRewind(stored, copy, copyIsReliable, maxClockSkew)
        .ifPresent(
            emails -> {
              rewinds.increment();
              ledger.noteAdvanced(
                  ledger.read().position()); // Kafka gets its copy before the next poll
              log.warn(
                  "{}. {} unsent emails, and the earlier events that are still to be recovered, may have been sent: they are repeated only under a valid idempotency key, and otherwise become OUTCOME_UNKNOWN dead letters",
                  copyIsReliable
                      ? "The notifications database was restored to an earlier state"
                      : "The notifications database was restarted or restored, and Kafka has no reliable checkpoint to compare it with",
                  emails);
            });
  }

  private void confirm(Checkpoint stored) {
    if (ledger.confirm(stored, maxClockSkew)) {
      ledger.noteCopy(ledger.read().position()); // a new Kafka gets its copy before the next poll
      log.info(
          stored.isDeclaredMoved()
              ? "The notifications database was declared moved; its unsent emails are sent normally"
              : "Verified the ledger against its checkpoint in Kafka; no sent email was lost");
    }
  }

  /** Copies the checkpoint to Kafka. Needs no database, so it also completes after losing one. */
  public void copyCheckpoint() {
    long position = ledger.highestSeen();
    if (position > inKafka) {
      if (position > kafka.read()) {
        kafka.write(position);
      }
      inKafka = position;
    }
  }
}
