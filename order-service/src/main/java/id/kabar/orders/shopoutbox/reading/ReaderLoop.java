package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.reading.ShopOutboxReader.Poll;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/** Runs the reader and the housekeeping on one thread, and reconnects after a failure. */
@Component
class ReaderLoop implements SmartLifecycle {

  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
  private static final Duration WRITE_CHANGES = Duration.ofMillis(1500);
  private static final Duration FULL_POLL = Duration.ofSeconds(10);
  private static final Duration HOUSEKEEPING = Duration.ofMinutes(1);
  private static final Duration SHUTDOWN = Duration.ofSeconds(8);

  private final ShopOutboxSettings settings;
  private final ShopOutboxReader reader;
  private final Housekeeping housekeeping;
  private final RecoveryState recovery;
  private final KabarOutage outage;
  private final Incident reading = new Incident("Reading");
  private long nextHousekeeping = System.nanoTime();
  private long nextChanges = System.nanoTime();
  private long nextFullPoll = System.nanoTime();
  private volatile CountDownLatch stopped = new CountDownLatch(0);
  private volatile @Nullable Thread thread;

  ReaderLoop(
      ShopOutboxSettings settings,
      ShopOutboxReader reader,
      Housekeeping housekeeping,
      RecoveryState recovery,
      KabarOutage outage) {
    this.settings = settings;
    this.reader = reader;
    this.housekeeping = housekeeping;
    this.recovery = recovery;
    this.outage = outage;
  }

  private void run() {
    while (isRunning()) {
      try (ShopConnection shop = new ShopConnection(settings)) {
        shop.inTransaction(_ -> shop.sql(ShopOutboxSql.PROBE).update());
        housekeeping.retryErasures(shop); // before an erased person's waiting rows are applied
        while (isRunning()) {
          Duration pause = pollUnlessIdle(shop);
          reading.end();
          writeChangesIfDue(shop, pause, System.nanoTime());
          boolean moreToPrune = System.nanoTime() - nextHousekeeping >= 0 && keepHouse(shop);
          pause(moreToPrune ? Duration.ZERO : pause);
        }
      } catch (RuntimeException | Error failure) {
        reading.record(Fault.of(failure));
        reader.fellBehind();
        nextFullPoll = System.nanoTime();
        storeNotedReport();
        pause(AFTER_FAILURE);
      }
    }
  }

  /**
   * Returns the pause before the next poll. An idle table mostly gets one cheap query, but only a
   * full poll notices a failover of Kabar's database, or rows that a policy hides.
   */
  Duration pollUnlessIdle(ShopConnection shop) {
    if (System.nanoTime() - nextFullPoll < 0 && !shop.mayHaveDueRow()) {
      storeNotedReport();
      return settings.pollInterval();
    }
    Poll poll = reader.poll(shop);
    nextFullPoll = System.nanoTime() + (poll == Poll.IDLE ? FULL_POLL.toNanos() : 0);
    return switch (poll) {
      case APPLIED -> Duration.ZERO;
      case IDLE -> settings.pollInterval();
      case BLOCKED, KABAR_UNAVAILABLE ->
          Collections.max(List.of(AFTER_FAILURE, settings.pollInterval()));
    };
  }

  /** Writes after a batch, which has no pause, and before a pause that would make them overdue. */
  void writeChangesIfDue(ShopConnection shop, Duration pause, long nanoTime) {
    if (pause.isZero() || nanoTime + pause.toNanos() - nextChanges > 0) {
      housekeeping.writeChanges(shop);
      nextChanges = nanoTime + WRITE_CHANGES.toNanos();
    }
  }

  /** Returns whether more may have expired; it then runs again after the next poll. */
  boolean keepHouse(ShopConnection shop) {
    try {
      if (housekeeping.prune(shop)) {
        return true;
      }
    } catch (KabarUnavailable failure) {
      outage.record(failure.getMessage());
      nextFullPoll = System.nanoTime();
      return false;
    }
    housekeeping.retryErasures(shop);
    housekeeping.keepCorrectionsRejected(shop);
    reader.retryUnmarkableRows();
    nextHousekeeping = System.nanoTime() + HOUSEKEEPING.toNanos();
    return false;
  }

  /** A recovery must know of reports over HTTP, also of those that arrive without a full poll. */
  private void storeNotedReport() {
    try {
      recovery.storeNotedReport();
    } catch (DataAccessException failure) {
      outage.record(Fault.of(failure).detail());
    }
  }

  Optional<Fault> fault() {
    return reading.fault().or(housekeeping::fault);
  }

  private void pause(Duration pause) {
    try {
      var _ = stopped.await(pause.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      stopped.countDown();
    }
  }

  @Override
  public void start() {
    if (settings.isEnabled()) {
      stopped = new CountDownLatch(1);
      thread = Thread.ofVirtual().name("shop-outbox-reader").start(this::run);
    }
  }

  /** Lets the batch in flight finish and be marked. */
  @Override
  public void stop() {
    stopped.countDown();
    Thread running = thread;
    try {
      if (running != null && !running.join(SHUTDOWN)) {
        running.interrupt();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean isRunning() {
    return stopped.getCount() > 0;
  }
}
