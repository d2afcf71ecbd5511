package id.kabar.notification.sending;

import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Results;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.store.DatabaseErrors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Writes results in batches, and keeps them while the database is unavailable. */
@Component
class ResultWriter {

  private static final Logger log = LoggerFactory.getLogger(ResultWriter.class);

  private final Results results;
  private final WritePace pace = new WritePace(System::nanoTime);

  /** Fair, so that consecutive marks do not hold up the send loop. */
  private final ReentrantLock writing = new ReentrantLock(true);

  /** A result leaves only after its commit. */
  private final Queue<Result> queued = new LinkedBlockingQueue<>();

  ResultWriter(Results results) {
    this.results = results;
  }

  void queue(Result result) {
    queued.add(result);
  }

  /** Writes on the calling thread, or queues the result if that fails. */
  void writeNow(Result result) {
    try {
      write(new ArrayList<>(List.of(result)));
    } catch (RuntimeException e) {
      log.warn(
          "Failed to record the result of event {}; retrying: {}",
          result.email().eventId(),
          DatabaseErrors.describe(e));
      queue(result);
    }
  }

  int pending() {
    return queued.size();
  }

  Duration untilNextFlush() {
    return pace.untilNextWrite();
  }

  /** Writes all queued results. */
  void flush() {
    writing.lock();
    try {
      if (!queued.isEmpty()) {
        pace.onWrite();
        write(queued);
      }
    } finally {
      writing.unlock();
    }
  }

  /** The same, but the acceptances are passed to another statement's commit. */
  <T> T flushWith(Function<List<Sent>, T> commit) {
    writing.lock();
    try {
      writeUnsent(queued);
      List<Sent> sent = ofType(queued, Sent.class);
      T result = commit.apply(sent);
      if (!sent.isEmpty()) {
        pace.onWrite();
        sent.forEach(queued::remove);
      }
      return result;
    } finally {
      writing.unlock();
    }
  }

  private void write(Collection<Result> unwritten) {
    write(unwritten, Sent.class, results::markSent);
    writeUnsent(unwritten);
  }

  private void writeUnsent(Collection<Result> unwritten) {
    write(unwritten, Erased.class, results::markErased);
    write(unwritten, Retry.class, results::retryLater);
    write(unwritten, Failed.class, results::deadLetter);
  }

  private static <T extends Result> void write(
      Collection<Result> unwritten, Class<T> type, Consumer<List<T>> statement) {
    List<T> matching = ofType(unwritten, type);
    if (!matching.isEmpty()) {
      statement.accept(matching);
      matching.forEach(unwritten::remove);
    }
  }

  private static <T> List<T> ofType(Collection<Result> results, Class<T> type) {
    return results.stream().filter(type::isInstance).map(type::cast).toList();
  }
}
