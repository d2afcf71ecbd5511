package id.kabar.benchmarks.outbox;

import id.kabar.benchmarks.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Tells the relay of commits as order-service does: on a connection of its own, at once when nobody
 * else is about to commit, and else after a pause since it last rang.
 */
final class WakeUpNotifier implements AutoCloseable {

  /** The product's default. */
  private static final Duration PAUSE = Duration.ofMillis(4);

  private final Connection connection;
  private final AtomicInteger underway = new AtomicInteger();
  private final BlockingQueue<Boolean> committed = new ArrayBlockingQueue<>(1);
  private final BlockingQueue<Boolean> quiet = new ArrayBlockingQueue<>(1);
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<Boolean> ringing;

  /**
   * @param heard whether the relay listens; otherwise it stays silent
   */
  WakeUpNotifier(Database database, boolean heard) throws SQLException {
    this.connection = database.connect();
    this.ringing = thread.submit(() -> !heard || ringUntilClosed());
  }

  /** A transaction with an event begins. */
  void expect() {
    underway.incrementAndGet();
  }

  /** It has committed. */
  void ring() {
    if (underway.decrementAndGet() == 0) {
      quiet.offer(true);
    }
    committed.offer(true);
  }

  private boolean ringUntilClosed() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      for (long last = 0; ; ) {
        committed.take();
        quiet.clear();
        if (underway.get() > 0) {
          quiet.poll(last + PAUSE.toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
        }
        last = System.nanoTime();
        committed.clear(); // this ring tells of all of them
        statement.execute("notify outbox");
      }
    } catch (InterruptedException closed) {
      return true;
    }
  }

  @Override
  public void close() throws SQLException {
    thread.shutdownNow();
    try {
      ringing.get();
    } catch (ExecutionException e) {
      throw new SQLException("Failed to send a wake-up notification", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      connection.close();
    }
  }
}
