package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;

import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Results;
import id.kabar.notification.inbox.Sent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ResultWriterTest {

  private final Results results = mock();
  private final ResultWriter writer = new ResultWriter(results);
  private final Sent sent = new Sent(GivenEmails.claimed(0, null), "smtp", "id", 0);

  @Test
  void keepsAnAcceptanceUntilACommitSucceeds() {
    writer.queue(sent);

    assertThatThrownBy(
            () ->
                writer.flushWith(
                    _ -> {
                      throw new IllegalStateException("down");
                    }))
        .hasMessage("down");

    assertThat(flushSent()).containsExactly(sent);
    assertThat(writer.pending()).isZero();
  }

  @Test
  void otherResultsAreWrittenBeforeTheSharedCommit() {
    var erased = new Erased(GivenEmails.claimed(0, null));
    writer.queue(sent);
    writer.queue(erased);

    List<Sent> shared =
        writer.flushWith(
            passed -> {
              verify(results).markErased(List.of(erased));
              return passed;
            });

    assertThat(shared).containsExactly(sent);
    verifyNoMoreInteractions(results);
  }

  @Test
  void sharedCommitWaitsForAFlushInProgress() {
    var shared = new FutureTask<>(this::flushSent);
    doAnswer(
            _ -> {
              Thread thread = Thread.ofPlatform().start(shared);
              await()
                  .atMost(Duration.ofMinutes(1))
                  .until(() -> thread.getState() != Thread.State.RUNNABLE);
              assertThat(shared).isNotDone();
              return null;
            })
        .when(results)
        .markSent(any());
    writer.queue(sent);

    writer.flush();

    assertThat(shared).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(List.of());
  }

  private List<Sent> flushSent() {
    return writer.flushWith(passed -> passed);
  }
}
