package id.kabar.support.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Lets a transaction outlast {@link SessionTimeouts} during a slow call, while the JVM runs. */
public final class TransactionHeartbeat {

  private static final Logger log = LoggerFactory.getLogger(TransactionHeartbeat.class);

  private TransactionHeartbeat() {}

  /** Makes the call on this thread, which need not have a transaction. */
  public static <T> T during(Supplier<T> call) {
    for (Object resource : TransactionSynchronizationManager.getResourceMap().values()) {
      if (resource instanceof ConnectionHolder transaction) {
        return during(call, transaction.getConnection());
      }
    }
    return call.get();
  }

  private static <T> T during(Supplier<T> call, Connection connection) {
    var done = new CountDownLatch(1); // an interrupt would close the connection's socket
    try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
      thread.execute(() -> beat(connection, done));
      try {
        return call.get();
      } finally {
        done.countDown();
      }
    }
  }

  private static void beat(Connection connection, CountDownLatch done) {
    try {
      while (!done.await(1, TimeUnit.SECONDS) && connection.isValid(0)) {}
    } catch (SQLException | InterruptedException e) {
      log.debug("The heartbeat has ended; the commit reports a lost transaction", e);
    }
  }
}
