package id.kabar.support.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class FailureStreakTest {

  private final RuntimeException failure = new IllegalStateException();
  private Duration now = Duration.ZERO;
  private final FailureStreak<RuntimeException> streak = new FailureStreak<>(() -> now.toNanos());

  @Test
  void thirdFailureInARowIsReportedUntilASuccess() {
    fail(2);
    assertThat(streak.persistent()).isEmpty();

    fail(1);
    assertThat(streak.persistent()).hasValue(failure);

    streak.onSuccess();
    assertThat(streak.persistent()).isEmpty();
  }

  @Test
  void endsIfTheStepIsNoLongerTried() {
    fail(3);
    now = Duration.ofMinutes(1);
    assertThat(streak.persistent()).isEmpty();

    fail(1);
    assertThat(streak.persistent()).isEmpty();
  }

  @Test
  void reportsOnlyItsBeginningAndItsEnd() {
    assertThat(streak.onSuccess()).isFalse();
    assertThat(streak.onFailure(failure)).isTrue();
    assertThat(streak.onFailure(failure)).isFalse();
    assertThat(streak.onSuccess()).isTrue();
  }

  private void fail(int times) {
    for (int i = 0; i < times; i++) {
      streak.onFailure(failure);
    }
  }
}
