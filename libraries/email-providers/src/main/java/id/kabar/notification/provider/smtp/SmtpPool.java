package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.TaskScheduler;

/** Lends connections, at most as many as the server allows, and closes those that stay idle. */
final class SmtpPool implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(SmtpPool.class);

  /** A connection that was idle for longer is tested before use. */
  private static final Duration TEST_AFTER = Duration.ofMillis(500);

  private static final Pattern TOO_MANY =
      Pattern.compile("(?i)(too many|concurrent|simultaneous).{0,30}(connections|sessions)");

  /** How often in a row other instances may hold all connections before that is reported. */
  private static final int MAX_BUSY_IN_A_ROW = 20;

  private record Idle(SmtpConnection connection, long since) {

    boolean longerThan(Duration duration) {
      return System.nanoTime() - since > duration.toNanos();
    }
  }

  private final SmtpServer server;
  private final ConnectionLimit limit;
  private final Duration maxWait;
  private final Future<?> eviction;

  private final ReentrantLock lock = new ReentrantLock(true);
  private final Condition available = lock.newCondition();
  private final Deque<Idle> idle = new ArrayDeque<>();

  /** Connections that are idle, lent or being opened. */
  private int slots;

  private final AtomicInteger opening = new AtomicInteger();
  private final AtomicInteger busyInARow = new AtomicInteger();

  SmtpPool(SmtpServer server, SmtpSettings settings, Duration maxWait, TaskScheduler scheduler) {
    this.server = server;
    this.limit = new ConnectionLimit(settings.maxConnections(), System::nanoTime);
    this.maxWait = maxWait;
    Duration period = settings.idleTimeout().dividedBy(4);
    this.eviction =
        scheduler.scheduleWithFixedDelay(() -> closeIdle(settings.idleTimeout()), period);
  }

  int limit() {
    return limit.current();
  }

  /** Returns a connection, which the caller must release or discard. */
  SmtpConnection acquire() {
    long deadline = System.nanoTime() + maxWait.toNanos();
    while (true) {
      Idle reused = takeIdleOrReserveSlot(deadline);
      if (reused == null) {
        SmtpConnection opened = openInReservedSlot();
        if (opened != null) {
          return opened;
        }
      } else if (!reused.longerThan(TEST_AFTER) || reused.connection().respondsToNoop()) {
        return reused.connection();
      } else {
        discard(reused.connection());
        closeIdle(TEST_AFTER); // the others were idle even longer
      }
    }
  }

  void release(SmtpConnection connection) {
    lock.lock();
    try {
      idle.addFirst(new Idle(connection, System.nanoTime()));
      limit.succeededWith(slots - opening.get());
      available.signalAll();
    } finally {
      lock.unlock();
    }
  }

  void discard(SmtpConnection connection) {
    try {
      connection.disconnect();
    } finally {
      freeSlot(false);
    }
  }

  @Override
  public void close() {
    eviction.cancel(true);
    closeIdle(Duration.ZERO);
  }

  private @Nullable Idle takeIdleOrReserveSlot(long deadline) {
    lock.lock();
    try {
      while (idle.isEmpty() && slots >= limit.current()) {
        if (!available.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
          throw allInUse();
        }
      }
      if (idle.isEmpty()) {
        slots++;
        opening.incrementAndGet();
      }
      return idle.pollFirst();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw allInUse();
    } finally {
      lock.unlock();
    }
  }

  /** Returns null if the server rejected an additional connection: wait for an existing one. */
  private @Nullable SmtpConnection openInReservedSlot() {
    try {
      SmtpConnection connection = server.connect();
      busyInARow.set(0);
      return connection;
    } catch (EmailNotSent e) {
      FailureReport report = e.report();
      boolean tooMany = TOO_MANY.matcher(report.text()).find();
      boolean mayBeLimit =
          tooMany || report.stage() == Stage.CONNECT || Objects.equals(report.status(), 421);
      int others = freeSlot(mayBeLimit);
      if (mayBeLimit && others > 0 && !Thread.currentThread().isInterrupted()) {
        log.debug("Limiting SMTP connections to {} after: {}", limit(), report.masked());
        return null;
      }
      throw tooMany && busyInARow.incrementAndGet() <= MAX_BUSY_IN_A_ROW
          ? new EmailNotSent(report.withHint(FailureKind.BUSY))
          : e;
    } catch (RuntimeException e) {
      freeSlot(false);
      throw e;
    } finally {
      opening.decrementAndGet();
    }
  }

  /** Returns how many slots remain in use. */
  private int freeSlot(boolean rejected) {
    lock.lock();
    try {
      slots--;
      if (rejected) {
        limit.rejectedBeside(slots);
      }
      available.signalAll();
      return slots;
    } finally {
      lock.unlock();
    }
  }

  private void closeIdle(Duration longerThan) {
    List<SmtpConnection> expired = new ArrayList<>();
    lock.lock();
    try {
      while (!idle.isEmpty() && idle.getLast().longerThan(longerThan)) {
        expired.add(idle.removeLast().connection());
      }
    } finally {
      lock.unlock();
    }
    expired.forEach(this::discard);
  }

  private static EmailNotSent allInUse() {
    return new EmailNotSent(
        FailureReport.noResponse(Stage.CONNECT, "All connections to the mail server are in use")
            .withHint(FailureKind.BUSY));
  }
}
