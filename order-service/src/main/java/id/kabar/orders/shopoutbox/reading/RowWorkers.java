package id.kabar.orders.shopoutbox.reading;

import id.kabar.orders.outbox.Outbox;
import java.util.function.IntFunction;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Decides how many rows are applied at once. Small rows mostly wait for the database. Larger ones,
 * such as messages, mostly need a core, so more workers than cores would only delay the API's
 * requests, including the downloads of those messages.
 */
@Component
class RowWorkers {

  private final Outbox outbox;
  private final int connections;

  RowWorkers(
      Outbox outbox, @Value("${spring.datasource.hikari.maximum-pool-size:10}") int poolSize) {
    this.outbox = outbox;
    this.connections = Math.max(1, poolSize * 7 / 10); // the others remain for the API
  }

  /** Runs a batch with its number of workers. */
  <T> T run(int sequences, boolean smallRows, IntFunction<T> batch) {
    // A second one continues while the first waits for a lock or loads a file.
    int cores = Math.max(2, Runtime.getRuntime().availableProcessors());
    int workers = smallRows ? connections : Math.min(connections, cores);
    outbox.setWaitingWriters(Math.clamp(sequences, workers, connections) - workers);
    try {
      return batch.apply(workers);
    } finally {
      outbox.setWaitingWriters(0);
    }
  }
}
