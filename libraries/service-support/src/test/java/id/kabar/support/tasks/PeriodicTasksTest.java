package id.kabar.support.tasks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.CannotGetJdbcConnectionException;
import org.springframework.jdbc.UncategorizedSQLException;

@ExtendWith(OutputCaptureExtension.class)
class PeriodicTasksTest {

  private final RuntimeException denied = new TaskFailed("It was denied", false);
  private final RuntimeException outage =
      new CannotGetJdbcConnectionException("refused", new SQLException("refused"));

  private Duration now = Duration.ZERO;
  private final PeriodicTasks tasks = new PeriodicTasks(() -> now.toNanos());

  @Test
  void listsATaskAfterAMinuteAndLogsOnlyItsFirstFailureAndItsRecovery(CapturedOutput log) {
    failAt(0, denied);
    failAt(59, denied);
    assertThat(tasks.failing()).isEmpty();

    failAt(60, denied);
    assertThat(tasks.failing()).containsExactly("The task prune keeps failing. It was denied.");

    tasks.run("prune", () -> {});
    tasks.run("prune", () -> {});
    assertThat(tasks.failing()).isEmpty();
    assertThat(log.getAll())
        .containsOnlyOnce("Task prune failed")
        .containsOnlyOnce("Task prune works again")
        .doesNotContain("\tat ");
  }

  @Test
  void hourlyTaskIsListedFromItsSecondFailureOn() {
    failAt(0, denied);
    now = Duration.ofMinutes(59);
    assertThat(tasks.failing()).isEmpty();

    failAt(3600, denied);
    now = Duration.ofMinutes(119);
    assertThat(tasks.failing()).hasSize(1);
  }

  @Test
  void outageIsLoggedOnceAndDoesNotCountTowardTheMinute(CapturedOutput log) {
    failAt(0, outage);
    failAt(600, outage);
    assertThat(tasks.failing()).isEmpty();
    assertThat(log.getAll()).containsOnlyOnce("Task prune failed").doesNotContain("\tat ");

    failAt(601, denied);
    failAt(602, denied);
    assertThat(tasks.failing()).isEmpty();
    assertThat(log.getAll()).containsOnlyOnce("It was denied");
  }

  @Test
  void runThatOverlapsAnotherIsNoRecovery() {
    failAt(0, denied);
    now = Duration.ofMinutes(1);

    tasks.run(
        "prune",
        () -> {
          tasks.run("prune", () -> {});
          throw denied;
        });

    assertThat(tasks.failing()).hasSize(1);
  }

  @Test
  void skippedRunIsNoRecovery() {
    failAt(0, denied);
    failAt(60, denied);

    tasks.run("prune", PeriodicTasks::markSkipped);
    assertThat(tasks.failing()).hasSize(1);

    tasks.run("prune", () -> {});
    assertThat(tasks.failing()).isEmpty();
  }

  @Test
  void failuresAtBothEndsOfAnOutageAreNoStreak() {
    failAt(0, denied);
    failAt(1, outage);
    failAt(600, denied);

    assertThat(tasks.failing()).isEmpty();
  }

  @Test
  void textThatATriggerRaisesIsHiddenWhateverItsState() {
    var error =
        new PSQLException(
            new ServerErrorMessage("SERROR\0C23514\0Mbad ani@example.com\0Rexec_stmt_raise\0"));

    assertThat(TaskFailure.of(error).cause()).contains("23514").doesNotContain("ani@");
  }

  @Test
  void unexpectedFailureHasAStackTraceButNoMessage(CapturedOutput log) {
    failAt(0, new IllegalStateException("ani@example.com"));
    failAt(60, new IllegalStateException("ani@example.com"));

    assertThat(tasks.failing().toString()).contains("IllegalStateException").doesNotContain("ani@");
    assertThat(log.getAll()).contains("\tat ").doesNotContain("ani@");
  }

  @ParameterizedTest
  @CsvSource({
    "42501, REJECTED",
    "P0001, REJECTED",
    "57014, REJECTED",
    "55P03, REJECTED",
    "57P01, OUTAGE",
    "08006, OUTAGE",
    "53100, OUTAGE",
    "25006, OUTAGE"
  })
  void tellsAnOutageFromARejectedStatement(String state, TaskFailure.Kind kind) {
    var error =
        new PSQLException(
            new ServerErrorMessage("SERROR\0C" + state + "\0Mfailed\0Dani@example.com\0"));

    TaskFailure failure = TaskFailure.of(new UncategorizedSQLException("task", "select", error));

    assertThat(failure.kind()).isEqualTo(kind);
    assertThat(failure.cause()).contains(state).doesNotContain("ani@");
  }

  @Test
  void independentStepsAllRunBeforeTheFirstFailureIsThrown() {
    List<String> ran = new ArrayList<>();

    assertThatThrownBy(
            () ->
                PeriodicTasks.runIndependently(
                    () -> {
                      throw denied;
                    },
                    () -> ran.add("second")))
        .isSameAs(denied);

    assertThat(ran).containsExactly("second");
  }

  @Test
  void errorHandlerLogsAFailureThatNoObservationCovers(CapturedOutput log) {
    new ScheduledRuns(tasks).handleError(new IllegalStateException("ani@example.com"));

    assertThat(log.getAll()).contains("IllegalStateException").doesNotContain("ani@");
  }

  private void failAt(int second, RuntimeException failure) {
    now = Duration.ofSeconds(second);
    tasks.run(
        "prune",
        () -> {
          throw failure;
        });
  }
}
