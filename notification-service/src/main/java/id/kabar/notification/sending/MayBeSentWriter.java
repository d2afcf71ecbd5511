package id.kabar.notification.sending;

import static java.util.stream.Collectors.groupingBy;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.MayBeSentMarks;
import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.sending.state.SendLoopHealth;
import id.kabar.notification.store.DatabaseErrors;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.stereotype.Component;

/**
 * Makes "this email may be sent" durable before its last bytes leave the process, unless the claim
 * has done so: see {@link id.kabar.notification.inbox.MarkTiming}.
 *
 * <p>Every mark updates the ledger's one checkpoint row, so marks cannot commit concurrently. This
 * is a group commit without a delay: one statement at a time marks all emails that have
 * accumulated. That commit includes the results of the emails sent before, so a crash leaves at
 * most one unknown outcome per permit.
 */
@Component
class MayBeSentWriter implements AutoCloseable {

  /**
   * A mark that a caller waits for.
   *
   * @param marked completes after the commit, with whether it includes this email
   */
  private record Request(ClaimedEmail email, String provider, CompletableFuture<Boolean> marked) {}

  private final MayBeSentMarks marks;
  private final ResultWriter results;
  private final SendLoopHealth health;
  private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();

  /** Not a caller's thread: that one's deadline would interrupt the statement of all callers. */
  private final ExecutorService writer =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("may-be-sent").factory());

  MayBeSentWriter(MayBeSentMarks marks, ResultWriter results, SendLoopHealth health) {
    this.marks = marks;
    this.results = results;
    this.health = health;
  }

  /**
   * Returns once the mark is committed, so that the email may be completed.
   *
   * @throws HandoverDenied if it must not be. The mark may exist regardless; releasing the claim
   *     removes it.
   */
  void mark(ClaimedEmail email, String provider) {
    var request = new Request(email, provider, new CompletableFuture<>());
    requests.add(request);
    writer.execute(this::writeAccumulated);
    try {
      if (!request.marked().get()) {
        throw new HandoverDenied(
            "the claim expired, the email was discarded, or the ledger is not verified", null);
      }
    } catch (ExecutionException e) {
      throw new HandoverDenied(DatabaseErrors.describe(e), e.getCause());
    } catch (InterruptedException e) {
      requests.remove(request);
      Thread.currentThread().interrupt();
      throw new HandoverDenied("the call timed out while waiting for the database", e);
    }
  }

  private void writeAccumulated() {
    List<Request> accumulated = new ArrayList<>();
    requests.drainTo(accumulated);
    accumulated.stream().collect(groupingBy(Request::provider)).forEach(this::write);
  }

  private void write(String provider, List<Request> group) {
    try {
      List<ClaimedEmail> emails = group.stream().map(Request::email).toList();
      Set<ClaimedEmail> marked = results.flushWith(sent -> marks.mark(emails, provider, sent));
      health.marks().onSuccess();
      group.forEach(each -> each.marked().complete(marked.contains(each.email())));
    } catch (RuntimeException e) {
      health.marks().onFailure(e);
      group.forEach(each -> each.marked().completeExceptionally(e));
    }
  }

  @Override
  public void close() {
    writer.shutdown();
  }
}
