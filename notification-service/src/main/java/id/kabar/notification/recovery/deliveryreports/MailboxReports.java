package id.kabar.notification.recovery.deliveryreports;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.bounces.BounceMailbox;
import id.kabar.notification.provider.bounces.BounceMailbox.Position;
import id.kabar.notification.provider.bounces.BounceMailbox.Unreadable;
import id.kabar.notification.restore.LedgerCheckpoints;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Adds the bounces in the shop's mailbox as delivery reports. Every instance reads them, and keeps
 * its position only in memory, because a repeated report changes nothing.
 */
@Component
public class MailboxReports {

  private static final Logger log = LoggerFactory.getLogger(MailboxReports.class);

  /** How far the mailbox is read back from the last successful poll, or from the start. */
  public static final Duration LOOK_BACK = Duration.ofDays(30);

  /** How long a message that the server fails to return is retried. */
  private static final Duration RETRY_FOR = Duration.ofDays(3);

  /** Longer than the backoff and a poll that stalls. */
  private static final Duration STALLED_AFTER = Duration.ofMinutes(20);

  /** How far the mail server's clock may be behind. */
  private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);

  private static final Duration INTERVAL = Duration.ofMinutes(1);

  /**
   * By default, fail2ban bans a host after five failed logins in ten minutes, also for SMTP.
   * Microsoft 365 usually throttles a client for five minutes.
   */
  private static final Duration BACKOFF = Duration.ofMinutes(15);

  private final BounceMailbox mailbox;
  private final DeliveryReports reports;
  private final LedgerCheckpoints ledger;
  private final TransactionTemplate transaction;
  private final Clock clock;
  private final Counter unused;
  private final ReentrantLock reading = new ReentrantLock();

  private volatile Position position = Position.START;
  private Instant readUntil;
  private Instant retryUntil = Instant.EPOCH;
  private String ledgerServer = "";
  private boolean skipped;
  private volatile Instant polledAt = Instant.EPOCH;
  private volatile Instant progressAt;
  private volatile @Nullable Unreadable failure;

  MailboxReports(
      BounceMailbox mailbox,
      DeliveryReports reports,
      LedgerCheckpoints ledger,
      TransactionTemplate transaction,
      Clock clock,
      MeterRegistry meters) {
    this.mailbox = mailbox;
    this.reports = reports;
    this.ledger = ledger;
    this.transaction = transaction;
    this.clock = clock;
    this.readUntil = clock.instant();
    this.progressAt = readUntil;
    this.unused = meters.counter("notification.bounces.unused");
    Gauge.builder("notification.bounces.failing", () -> problem().isPresent() ? 1 : 0)
        .register(meters);
  }

  /** Why the latest poll failed. */
  Optional<Unreadable> failure() {
    return Optional.ofNullable(failure);
  }

  /** The UIDs of the messages that the server fails to return. Each poll tries them again. */
  List<Long> passedOver() {
    return position.passedOver();
  }

  /** Why bounces may be missing, without the server's words. */
  public Optional<String> problem() {
    return failure()
        .map(Unreadable::summary)
        .or(
            () ->
                passedOver().stream()
                    .findAny()
                    .map(_ -> "The server fails to return some messages. Kabar reads the others."));
  }

  /** When a poll last ended or read a bounce, if that is too long ago. */
  Optional<Instant> stalledSince() {
    return Optional.of(progressAt)
        .filter(at -> Duration.between(at, clock.instant()).compareTo(STALLED_AFTER) >= 0);
  }

  Instant nextPollAt() {
    return polledAt.plus(interval());
  }

  private Duration interval() {
    return failure().filter(Unreadable::needsBackoff).isPresent() ? BACKOFF : INTERVAL;
  }

  /** Whether a poll has ended since the start. */
  public boolean wasPolled() {
    return !polledAt.equals(Instant.EPOCH);
  }

  /** Not a fixed delay: such tasks share one thread, and this one may wait for the server. */
  @Scheduled(fixedRate = 5, timeUnit = TimeUnit.SECONDS)
  void pollIfDue() {
    if (mailbox.isConfigured() && reading.tryLock()) {
      try {
        if (Duration.between(polledAt, clock.instant()).abs().compareTo(interval()) >= 0) {
          poll();
        }
      } finally {
        reading.unlock();
      }
    }
  }

  void poll() {
    try {
      if (ledger.isBeingChecked()) {
        return;
      }
      readNewMessages();
      if (skipped) {
        return; // repeated as soon as the ledger is checked
      }
      failure = null;
    } catch (Unreadable e) {
      fail(e);
    } catch (RuntimeException e) {
      fail(new Unreadable("Kabar failed to store the bounces.", e));
    }
    polledAt = clock.instant();
    progressAt = polledAt;
  }

  private void readNewMessages() throws Unreadable {
    // A failover may have lost reports that this instance has already read.
    String server = ledger.read().server();
    Instant start = clock.instant();
    skipped = false;
    try {
      Position next =
          mailbox.read(
              server.equals(ledgerServer) ? position : Position.START,
              readUntil.minus(LOOK_BACK),
              report -> {
                report.ifPresentOrElse(this::add, unused::increment);
                progressAt = clock.instant();
              });
      advanceTo(next, server, start);
    } catch (Unreadable e) {
      e.reached().ifPresent(reached -> advanceTo(reached, server, start));
      throw e;
    }
    if (skipped) {
      return;
    }
    if (start.isAfter(retryUntil)) { // only a complete poll has retried every message
      position = position.withoutRetries();
    }
    if (passedOver().isEmpty()) { // or a message could become too old for its retries
      readUntil = start;
    }
  }

  private void advanceTo(Position next, String server, Instant pollStart) {
    if (skipped) {
      return;
    }
    if (!passedOver().containsAll(next.passedOver())) {
      log.warn(
          "Passed over the unreadable messages {} in the mailbox of bounces", next.passedOver());
      retryUntil = pollStart.plus(RETRY_FOR);
    }
    position = next;
    ledgerServer = server;
  }

  private void fail(Unreadable cause) {
    if (failure == null) {
      log.warn("Failed to read the mailbox of bounces; retrying. {}", cause.getMessage());
    }
    failure = cause;
  }

  /** A bounce waits for the recovery of a restored ledger, which may still lack its email. */
  void add(DeliveryReport report) {
    transaction.executeWithoutResult(
        _ -> {
          if (ledger.isBeingChecked()) {
            skipped = true;
          } else {
            reports.add(List.of(report), report.at().plus(CLOCK_SKEW));
          }
        });
  }
}
