package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.MayBeSentMarks;
import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.sending.state.SendLoopHealth;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.dao.DataAccessResourceFailureException;

@Timeout(60)
class MayBeSentWriterTest {

  /** A statement that runs until the test ends it. */
  private record Statement(
      List<ClaimedEmail> emails, String provider, CompletableFuture<Set<ClaimedEmail>> marked) {

    void commit(Caller... callers) {
      marked.complete(Stream.of(callers).map(Caller::email).collect(Collectors.toSet()));
    }
  }

  private record Caller(ClaimedEmail email, Thread thread, FutureTask<?> mark) {}

  private final BlockingQueue<Statement> statements = new LinkedBlockingQueue<>();
  private final MayBeSentMarks marks = mock();
  private final SendLoopHealth health = new SendLoopHealth();

  @AutoClose
  private final MayBeSentWriter writer =
      new MayBeSentWriter(marks, new ResultWriter(mock()), health);

  @BeforeEach
  void holdEveryStatement() {
    when(marks.mark(any(), any(), any()))
        .thenAnswer(
            call -> {
              var statement =
                  new Statement(
                      call.getArgument(0), call.getArgument(1), new CompletableFuture<>());
              statements.add(statement);
              return statement.marked().join();
            });
  }

  @Test
  void markThatKeepsFailingIsReportedUntilItSucceeds() throws Exception {
    for (int attempt = 0; attempt < 3; attempt++) {
      Caller caller = waiting("smtp");
      statements.take().marked().completeExceptionally(new IllegalStateException("it failed"));
      assertDenied(caller, "it failed");
    }
    assertThat(health.failures()).hasSize(1);

    Caller caller = waiting("smtp");
    statements.take().commit(caller);
    caller.mark().get();

    assertThat(health.failures()).isEmpty();
  }

  @Test
  void marksAllEmailsThatAccumulatedDuringACommitWithTheNextOne() throws Exception {
    Caller first = waiting("smtp");
    Statement running = statements.take();
    Caller second = waiting("smtp");
    Caller third = waiting("smtp");
    assertThat(first.mark()).isNotDone();

    running.commit(first);
    first.mark().get();

    Statement next = statements.take();
    assertThat(next.emails()).containsExactly(second.email(), third.email());
    assertThat(second.mark()).isNotDone();
    next.commit(second, third);
    second.mark().get();
    third.mark().get();
  }

  @Test
  void deniesOnlyTheEmailThatTheStatementDidNotMark() throws Exception {
    List<Caller> callers = accumulated("smtp", "smtp");

    statements.take().commit(callers.getLast());

    assertDenied(callers.getFirst(), "the claim expired");
    callers.getLast().mark().get();
  }

  @Test
  void deniesEveryEmailOfAFailedStatementAndContinues() throws Exception {
    List<Caller> callers = accumulated("smtp", "smtp");

    statements
        .take()
        .marked()
        .completeExceptionally(new DataAccessResourceFailureException("down"));

    callers.forEach(caller -> assertDenied(caller, "down"));
    Caller later = waiting("smtp");
    statements.take().commit(later);
    later.mark().get();
  }

  @Test
  void marksEachEmailForItsOwnProvider() throws Exception {
    List<Caller> callers = accumulated("smtp", "ses");

    for (int count = 0; count < 2; count++) {
      Statement statement = statements.take();
      Caller caller = statement.provider().equals("smtp") ? callers.getFirst() : callers.getLast();
      assertThat(statement.emails()).containsExactly(caller.email());
      statement.commit(caller);
      caller.mark().get();
    }
  }

  @Test
  void deadlineDuringTheStatementDeniesOnlyThatCall() throws Exception {
    List<Caller> callers = accumulated("smtp", "smtp");
    Statement running = statements.take();

    callers.getFirst().thread().interrupt();

    assertDenied(callers.getFirst(), "timed out");
    running.commit(callers.getFirst(), callers.getLast());
    callers.getLast().mark().get();
  }

  @Test
  void doesNotMarkAnEmailWhoseDeadlinePassedBeforeItsStatement() throws Exception {
    Caller first = waiting("smtp");
    Statement running = statements.take();
    Caller late = waiting("smtp");
    Caller other = waiting("smtp");

    late.thread().interrupt();
    assertDenied(late, "timed out");
    running.commit(first);

    Statement next = statements.take();
    assertThat(next.emails()).containsExactly(other.email());
    next.commit(other);
  }

  /** Callers that arrived during an earlier statement, which has committed since. */
  private List<Caller> accumulated(String... providers) throws InterruptedException {
    Caller earlier = waiting("smtp");
    Statement running = statements.take();
    List<Caller> callers = Stream.of(providers).map(this::waiting).toList();
    running.commit(earlier);
    return callers;
  }

  private Caller waiting(String provider) {
    ClaimedEmail email = GivenEmails.claimed(0, null);
    var mark = new FutureTask<>(() -> writer.mark(email, provider), email);
    Thread thread = Thread.startVirtualThread(mark);
    await()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> thread.getState() == Thread.State.WAITING);
    return new Caller(email, thread, mark);
  }

  private static void assertDenied(Caller caller, String reason) {
    assertThatThrownBy(caller.mark()::get)
        .cause()
        .isInstanceOf(HandoverDenied.class)
        .hasMessageContaining(reason);
  }
}
