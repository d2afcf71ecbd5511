package id.kabar.operatorcli.orders;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ResourceLock(Resources.SYSTEM_OUT)
class ReconcileTest {

  private static final String REPORT =
      """
      {"state":"%s","problem":null,"lastRunAt":"%s","coveredFrom":"2026-12-01T00:00:00Z",
       "ledger":{"verified":%s,"lastRewindAt":null},"balance":{"from":null,"unread":0,"missing":%s}}
      """;

  @ParameterizedTest
  @CsvSource({
    "OK, true, 0, 0",
    "OK, true, 1, 1",
    "OK, false, 0, 1",
    "FAILING, true, 0, 1",
    "DISABLED, true, 0, 1"
  })
  void succeedsOnlyWhenRunningWithNothingMissing(
      String state, boolean verified, int missing, int exitCode) throws IOException {
    try (var deployment =
        new FakeDeployment(REPORT.formatted(state, Instant.EPOCH, verified, missing))) {
      assertThat(deployment.kabar("reconcile", "--from=2026-12-02T00:00:00Z").code())
          .isEqualTo(exitCode);
      assertThat(deployment.requests())
          .containsExactly("GET /reconciliation?from=2026-12-02T00%3A00%3A00Z");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          null                                                      | 1 | were not checked
          {"enabled":false}                                         | 0 | No event is missing
          {"enabled":true,"waiting":3,"oldestWaitingSeconds":180}   | 0 | (oldest: 3 min)
          {"unchecked":{"from":"Monday","to":"Friday"}}             | 1 | from Monday to Friday
          {"enabled":true,"waiting":3,"late":true}                  | 1 | are late
          {"enabled":true,"failed":1,"oldestFailedSeconds":5}       | 1 | have failed
          {"enabled":true,"problem":"Connection refused","failed":0}| 1 | Connection refused
          """)
  void includesTheShopsOutbox(String backlog, int exitCode, String text) throws IOException {
    String rest = REPORT.formatted("OK", Instant.EPOCH, true, 0).substring(1);
    try (var deployment = new FakeDeployment("{\"shopOutbox\":" + backlog + "," + rest)) {
      var result = deployment.kabar("reconcile");

      assertThat(result.code()).isEqualTo(exitCode);
      assertThat(result.toString()).contains(text);
      assertThat(result.output().contains("No event is missing")).isEqualTo(exitCode == 0);
    }
  }

  @Test
  void adviceForAnUncheckedPeriodBeginsWithThePause() throws IOException {
    String rest = REPORT.formatted("OK", Instant.EPOCH, true, 0).substring(1);
    try (var deployment = new FakeDeployment("{\"shopOutbox\":{\"unchecked\":{}}," + rest)) {
      assertThat(deployment.kabar("reconcile").toString())
          .containsSubsequence(
              "pause --reason restore", "period again", "--finish-restore", "--continue");
    }
  }

  @ParameterizedTest
  @CsvSource({"--accept-restore", "--json", "--from=2026-12-02T00:00:00Z"})
  void finishingARestoreTakesNoOptionOfTheReport(String option) throws IOException {
    try (var deployment = new FakeDeployment("{}")) {
      assertThat(deployment.kabar("reconcile", "--finish-restore", option).toString())
          .contains("cannot be combined");
      assertThat(deployment.requests()).isEmpty();
    }
  }

  @Test
  void acknowledgesAnAcceptedRestoreExceptInJson() throws IOException {
    try (var deployment = new FakeDeployment(REPORT.formatted("OK", Instant.EPOCH, true, 0))) {
      assertThat(deployment.kabar("reconcile", "--accept-restore").output())
          .contains("Accepted the restore");
      assertThat(deployment.requests()).startsWith("POST /shop-outbox/accept-restore");
      assertThat(deployment.kabar("reconcile", "--accept-restore", "--json").output())
          .startsWith("{");
    }
  }

  @Test
  void namesThePeriodThatWasNotReconciled() throws IOException {
    String gap = "{\"gap\":{\"from\":\"2026-12-03T00:00:00Z\",\"to\":\"2026-12-05T00:00:00Z\"},";
    try (var deployment =
        new FakeDeployment(gap + REPORT.formatted("OK", Instant.EPOCH, true, 0).substring(1))) {
      var result = deployment.kabar("reconcile");

      assertThat(result.code()).isOne();
      assertThat(result.toString())
          .contains("from 2026-12-03T01:00:00+01:00 to 2026-12-05T01:00:00+01:00 expired")
          .doesNotContain("No event is missing", "--wait");
    }
  }

  @Test
  void waitRequiresARunThatStartedAfterTheLateRowsWereApplied() throws IOException {
    var run = new AtomicInteger();
    try (var deployment =
        new FakeDeployment(
            _ -> {
              String shop = "{\"shopOutbox\":{\"late\":" + (run.incrementAndGet() <= 2) + "},";
              return shop + REPORT.formatted("OK", run, true, 0).substring(1);
            })) {
      assertThat(
              new ReconciliationWatch(deployment.client(), "").awaitCaughtUp(Duration.ofMinutes(1)))
          .isTrue();

      assertThat(run).hasValue(4);
    }
  }

  @Test
  void waitDoesNotAcceptTheBalanceOfAnEarlierRun() throws IOException {
    try (var deployment = new FakeDeployment(REPORT.formatted("OK", Instant.EPOCH, true, 0))) {
      assertThat(deployment.kabar("reconcile", "--wait=1").code()).isEqualTo(1);
    }
    try (var deployment = new FakeDeployment(_ -> REPORT.formatted("OK", Instant.now(), true, 0))) {
      assertThat(deployment.kabar("reconcile", "--wait=60").code()).isZero();
    }
  }
}
