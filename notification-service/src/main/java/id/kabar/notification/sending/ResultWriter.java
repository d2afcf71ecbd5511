package id.kabar.notification.sending;

import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Results;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.store.DatabaseErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Writes results in batches, and keeps them while the database is unavailable. */
@Component
class ResultWriter {

  private static final Logger log = LoggerFactory.getLogger(ResultWriter.class);

  private final Results results;
  private final LinkedBlockingQueue<Result> queued = new LinkedBlockingQueue<>();

  /** Accessed by the send loop only. */
  private final List<Result> unwritten = new ArrayList<>();

  ResultWriter(Results results) {
    this.results = results;
  }

  void queue(Result result) {
    queued.add(result);
  }

  /** Writes on the calling thread; returns false if the result had to be queued instead. */
  boolean writeNow(Result result) {
    try {
      write(new ArrayList<>(List.of(result)), _ -> {});
      return true;
    } catch (RuntimeException e) {
      log.warn(
          "Failed to record the result of event {}; retrying: {}",
          result.email().eventId(),
          DatabaseErrors.describe(e));
      queue(result);
      return false;
    }
  }

  int pending() {
    return queued.size() + unwritten.size();
  }

  /** Writes all queued results, reporting the number of each statement that succeeds. */
  void flush(Consumer<Integer> written) {
    queued.drainTo(unwritten);
    write(unwritten, written);
  }

  private void write(List<Result> batch, Consumer<Integer> written) {
    written.accept(write(batch, Sent.class, results::markSent));
    written.accept(write(batch, Erased.class, results::markErased));
    written.accept(write(batch, Retry.class, results::retryLater));
    written.accept(write(batch, Failed.class, results::deadLetter));
  }

  private static <T extends Result> int write(
      List<Result> batch, Class<T> type, Consumer<List<T>> statement) {
    List<T> matching = batch.stream().filter(type::isInstance).map(type::cast).toList();
    if (!matching.isEmpty()) {
      statement.accept(matching);
      batch.removeIf(type::isInstance);
    }
    return matching.size();
  }
}
