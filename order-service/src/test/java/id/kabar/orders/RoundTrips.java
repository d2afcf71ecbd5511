package id.kabar.orders;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Predicate;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Records the statements that PostgreSQL completes for some threads, from the driver's log. */
public final class RoundTrips extends Handler implements AutoCloseable {

  private final Logger driver = Logger.getLogger("org.postgresql.core.v3.QueryExecutorImpl");
  private final Predicate<Thread> threads;
  private final List<String> commands = new ArrayList<>();
  private final List<String> trips = new ArrayList<>();

  public RoundTrips(Predicate<Thread> threads) {
    this.threads = threads;
    driver.setUseParentHandlers(false);
    driver.setLevel(Level.FINEST);
    driver.addHandler(this);
  }

  /** The commands of each round trip, such as "40 INSERT" for a batch. */
  public synchronized List<String> list() {
    return List.copyOf(trips);
  }

  @Override
  public synchronized void publish(LogRecord entry) {
    if (!threads.test(Thread.currentThread())) {
      return;
    }
    if (entry.getMessage().contains("<=BE CommandStatus")) {
      commands.add(entry.getParameters()[0].toString().split(" ", 2)[0]);
    } else if (entry.getMessage().contains("<=BE ReadyForQuery") && !commands.isEmpty()) {
      trips.add(
          commands.stream()
              .collect(groupingBy(it -> it, LinkedHashMap::new, counting()))
              .entrySet()
              .stream()
              .map(it -> (it.getValue() == 1 ? "" : it.getValue() + " ") + it.getKey())
              .collect(joining(", ")));
      commands.clear();
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    driver.removeHandler(this);
    driver.setLevel(null);
    driver.setUseParentHandlers(true);
  }
}
