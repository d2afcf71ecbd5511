package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class DraftTurnsTest {
  private static final Duration UNLIMITED = Duration.ofHours(1);

  private final DraftTurns turns = new DraftTurns();
  private final CompletableFuture<String> download = new CompletableFuture<>();
  private final FutureTask<String> first =
      new FutureTask<>(() -> turns.inTurn(UNLIMITED, download::join));

  @BeforeEach
  void startFirstDraft() {
    runUntil(Thread.State.WAITING, first);
  }

  @AfterEach
  void endFirstDraft() {
    download.complete("first");
  }

  @Test
  void draftWaitsForTheOneBefore() throws Exception {
    var second = new FutureTask<>(() -> turns.inTurn(UNLIMITED, download::isDone));
    runUntil(Thread.State.TIMED_WAITING, second);

    download.complete("first");

    assertThat(first.get()).isEqualTo("first");
    assertThat(second.get()).as("the first had finished").isTrue();
  }

  @Test
  void stalledDraftDelaysAnotherOnlyUpToItsLimit() {
    assertThat(turns.inTurn(Duration.ofMillis(1), () -> "second")).isEqualTo("second");
    assertThat(first).isNotDone();
  }

  @Test
  void failedDraftEndsItsTurn() {
    download.completeExceptionally(new IllegalStateException());

    assertThatThrownBy(first::get).hasRootCauseInstanceOf(IllegalStateException.class);
    assertThat(turns.inTurn(UNLIMITED, () -> "second")).isEqualTo("second");
  }

  private static void runUntil(Thread.State state, FutureTask<?> draft) {
    Thread thread = Thread.startVirtualThread(draft);
    await().forever().until(() -> thread.getState() == state || draft.isDone());
  }
}
