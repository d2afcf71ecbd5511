package id.kabar.benchmarks.outbox;

import id.kabar.benchmarks.Database;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Notifies the relay as order-service does below saturation: at once, on its own connection. */
final class WakeUpNotifier implements AutoCloseable {

  private final Connection connection;
  private final BlockingQueue<Boolean> pending = new ArrayBlockingQueue<>(1);
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final Future<Boolean> notifying;

  /**
   * @param enabled whether the relay listens for notifications
   */
  WakeUpNotifier(Database database, boolean enabled) throws SQLException {
    this.connection = database.connect();
    this.notifying = thread.submit(() -> !enabled || notifyUntilClosed());
  }

  void committed() {
    pending.offer(true);
  }

  private boolean notifyUntilClosed() throws SQLException {
    try (Statement statement = connection.createStatement()) {
      while (true) {
        pending.take();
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
      notifying.get();
    } catch (ExecutionException e) {
      throw new SQLException("Failed to send a wake-up notification", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      connection.close();
    }
  }
}
