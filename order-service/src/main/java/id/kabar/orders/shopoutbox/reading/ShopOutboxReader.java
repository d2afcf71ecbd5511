package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.recovery.RecoveryState;
import id.kabar.orders.report.RelatedRow;
import id.kabar.orders.report.Reports;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.connection.Fault;
import id.kabar.orders.shopoutbox.connection.KabarUnavailable;
import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.orders.shopoutbox.recovery.DoneRows;
import id.kabar.orders.shopoutbox.recovery.LostRows;
import id.kabar.orders.shopoutbox.secret.SecretRows;
import id.kabar.orders.shopoutbox.table.Mark;
import id.kabar.orders.shopoutbox.table.ShopOutboxSql;
import id.kabar.orders.shopoutbox.table.Taken;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.TransactionException;

/**
 * Polls the shop's outbox on one connection. A row is first marked as taken. Its batch then stays
 * locked while it is applied, and is marked afterwards: a crash in between repeats its rows, which
 * is harmless, and never loses one.
 */
@Component
class ShopOutboxReader implements SmartLifecycle {

  private static final Logger log = LoggerFactory.getLogger(ShopOutboxReader.class);

  private static final Duration IDLE_POLL = Duration.ofMillis(200);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);
  private static final Duration FULL_POLL = Duration.ofSeconds(10);
  private static final Duration HOUSEKEEPING = Duration.ofMinutes(1);
  private static final Duration SHUTDOWN = Duration.ofSeconds(8);

  private final ShopOutboxSettings settings;
  private final Reports reports;
  private final RowErasures erasures;
  private final SecretRows secrets;
  private final ChangeRows changes;
  private final RowWorkers workers;
  private final LargeRows largeRows = new LargeRows();
  private final OpenCorrections corrections = new OpenCorrections();
  private final DoneRows withPayload = new DoneRows(0);
  private final RecoveryState recovery;
  private final LostRows lost;
  private final WaitClock clock;
  private final IdleBackoff idle = new IdleBackoff();
  private final Incident reading = new Incident("Reading");
  private final Incident pruning = new Incident("Pruning");
  private final Incident writing = new Incident("Writing corrections and erasures to");

  /** Rows that the shop's database refused to update. Housekeeping gives them another attempt. */
  private final Set<Long> unmarkable = new HashSet<>();

  private long nextHousekeeping = System.nanoTime();
  private long nextFullPoll = System.nanoTime();
  private boolean kabarUnavailable;
  private volatile CountDownLatch stopped = new CountDownLatch(0);
  private volatile @Nullable Thread thread;

  ShopOutboxReader(
      ShopOutboxSettings settings,
      RecoveryState recovery,
      Reports reports,
      RowErasures erasures,
      SecretRows secrets,
      ChangeRows changes,
      RowWorkers workers) {
    this.settings = settings;
    this.reports = reports;
    this.erasures = erasures;
    this.secrets = secrets;
    this.changes = changes;
    this.workers = workers;
    this.recovery = recovery;
    this.lost = new LostRows(recovery, reports, erasures, changes, settings.retention());
    this.clock = new WaitClock(settings.maxWait());
  }

  Optional<Fault> fault() {
    return reading.fault().or(pruning::fault);
  }

  private void run() {
    while (isRunning()) {
      try (ShopConnection shop = new ShopConnection(settings)) {
        shop.inTransaction(_ -> shop.sql(ShopOutboxSql.PROBE).update());
        erasures.retry(shop); // before an erased person's waiting rows are applied
        while (isRunning()) {
          Duration pause = idle.lengthen(pollUnlessIdle(shop));
          reading.end();
          writeChanges(shop);
          pause(keepHouse(shop) ? Duration.ZERO : pause);
        }
      } catch (RuntimeException | Error failure) {
        reading.record(Fault.of(failure));
        clock.fellBehind();
        nextFullPoll = System.nanoTime();
        storeNotedReport();
        pause(AFTER_FAILURE);
      }
    }
  }

  /** A failure does not stop the reading. */
  void writeChanges(ShopConnection shop) {
    try {
      changes.write(shop);
      writing.end();
    } catch (KabarUnavailable | TransactionException failure) {
      logOutage(Optional.ofNullable(failure.getMessage()));
    } catch (DataAccessException failure) {
      writing.record(Fault.of(failure));
    }
  }

  /** A shop may turn to HTTP just while its table cannot be read. */
  private void storeNotedReport() {
    try {
      recovery.storeNotedReport();
    } catch (DataAccessException failure) {
      logOutage(Optional.of(Fault.of(failure).detail()));
    }
  }

  /** Only a full poll notices a failover of Kabar's database, or rows that a policy hides. */
  Duration pollUnlessIdle(ShopConnection shop) {
    if (System.nanoTime() - nextFullPoll < 0 && !shop.hasDueRow()) {
      storeNotedReport();
      return IDLE_POLL;
    }
    Duration pause = poll(shop);
    nextFullPoll = System.nanoTime() + (pause.equals(IDLE_POLL) ? FULL_POLL.toNanos() : 0);
    return pause;
  }

  /** Returns how long to pause before the next poll. */
  Duration poll(ShopConnection shop) {
    try {
      return poll(shop, new WaitingRows(shop, reports, largeRows, false));
    } catch (DataAccessException failure) {
      if (Fault.of(failure).kind() != Fault.Kind.FAILING) {
        throw failure;
      }
      return poll(
          shop, new WaitingRows(shop, reports, largeRows, true)); // a single row may be the cause
    }
  }

  private Duration poll(ShopConnection shop, WaitingRows rows) {
    try {
      boolean hasAllReports = lost.reopen(shop);
      lost.finish(shop, unmarkable);
      return shop.inTransaction(now -> takeDue(shop, rows, now))
          ? shop.inTransaction(now -> apply(claim(shop, rows, now), shop, rows, hasAllReports))
          : IDLE_POLL;
    } catch (KabarUnavailable failure) {
      logOutage(Optional.ofNullable(failure.getMessage()));
      clock.fellBehind();
      return AFTER_FAILURE;
    }
  }

  /** Marks the head of the table as taken, and returns whether any row is due. */
  private boolean takeDue(ShopConnection shop, WaitingRows rows, long now) {
    List<Long> due = shop.dueIds(lost.dueUntil(now), Claim.BATCH_SIZE);
    if (due.isEmpty()) {
      clock.polled(now);
      return false;
    }
    take(rows, due.stream().filter(id -> !unmarkable.contains(id)).toList());
    return true;
  }

  private void take(WaitingRows rows, List<Long> ids) {
    unmarkable.addAll(rows.take(ids, new Taken(recovery.now(), false)));
  }

  private Claim.Batch claim(ShopConnection shop, WaitingRows rows, long now) {
    clock.polled(now);
    long dueUntil = lost.dueUntil(now);
    Claim.Batch batch = new Claim(shop, rows, unmarkable).next(dueUntil);
    if (batch.backlog() || dueUntil < now) {
      clock.fellBehind();
    }
    take(rows, batch.untaken()); // for the next batch: they are newer, or lie behind locked rows
    return batch;
  }

  private Duration apply(
      Claim.Batch batch, ShopConnection shop, WaitingRows rows, boolean hasAllReports) {
    if (batch.sequences().isEmpty()) {
      return IDLE_POLL;
    }
    Set<Object> orders =
        batch.sequences().stream()
            .map(it -> it.rows().getFirst().sequence())
            .collect(Collectors.toSet());
    BatchRun run =
        new BatchRun(reports, recovery, clock, corrections.of(orders, shop, rows), hasAllReports);
    List<Claim.Sequence> taken = batch.taken();
    List<Mark> marks =
        workers.run(taken.size(), batch.smallRows(), count -> run.apply(taken, count));
    lost.recordDone(marks, clock.now());
    unmarkable.addAll(rows.mark(marks, settings.payloadRetention().isPositive()));
    logOutage(run.outage());
    return kabarUnavailable && marks.stream().noneMatch(Mark::isFinal)
        ? AFTER_FAILURE
        : Duration.ZERO;
  }

  private void logOutage(Optional<String> outage) {
    if (outage.isPresent() && !kabarUnavailable) {
      log.warn("Rows of the shop's outbox wait for Kabar's database: {}", outage.get());
    }
    kabarUnavailable = outage.isPresent();
  }

  /** Returns whether to continue at once. A failure to prune does not stop the reading. */
  private boolean keepHouse(ShopConnection shop) {
    if (System.nanoTime() - nextHousekeeping < 0) {
      return false;
    }
    try {
      lost.confirm(shop);
      boolean morePayloads = Pruner.erasePayloads(shop, withPayload, settings.payloadRetention());
      boolean more =
          secrets.eraseExpired(shop) || morePayloads || Pruner.prune(shop, settings.retention());
      pruning.end();
      if (more) {
        return true;
      }
    } catch (KabarUnavailable failure) {
      logOutage(Optional.ofNullable(failure.getMessage()));
      nextFullPoll = System.nanoTime();
      return false;
    } catch (DataAccessException failure) {
      Fault fault = Fault.of(failure);
      if (fault.kind() != Fault.Kind.ACCESS_DENIED
          && fault.kind() != Fault.Kind.KEY_LOST
          && fault.kind() != Fault.Kind.FAILING) {
        throw failure;
      }
      pruning.record(fault);
    }
    erasures.retry(shop);
    keepCorrectionsRejected(shop);
    unmarkable.clear();
    nextHousekeeping = System.nanoTime() + HOUSEKEEPING.toNanos();
    return false;
  }

  /** Their rejected reports withhold the orders' other emails, and a restore may have lost them. */
  void keepCorrectionsRejected(ShopConnection shop) {
    List<RelatedRow> failed = shop.inTransaction(_ -> OpenCorrections.failed(shop));
    List<Long> taken = List.of();
    try {
      reports.keepRejected(failed);
      taken = reports.takenByOrders(failed);
    } catch (DataAccessException | TransactionException failure) {
      logOutage(Optional.of(Fault.of(failure).detail()));
    }
    taken.forEach(id -> shop.inTransaction(_ -> ShopOutbox.retry(shop, id, null)));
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
    Thread reader = thread;
    try {
      if (reader != null && !reader.join(SHUTDOWN)) {
        reader.interrupt();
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
