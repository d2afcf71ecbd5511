package id.kabar.operatorcli.deployment;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DoctorTest {

  @ParameterizedTest
  @CsvSource({
    "PT25H,    false, 0, 25 h 0 min old",
    "PT26H10M, false, 1, kabar backup",
    ",         false, 1, There is no backup",
    "PT1H,     true,  1, kabar restore FILE"
  })
  void oneServerNeedsARecentBackupInsteadOfAStandby(
      @Nullable Duration age, boolean restoring, int code, String text) throws IOException {
    try (FakeDeployment deployment = withoutStandby()) {
      CommandRun run =
          deployment.kabar(
              new BackupStatus(age, restoring, 0, Long.MAX_VALUE), "doctor", "--strict");

      assertThat(run.output()).contains(text).doesNotContain("No standby");
      assertThat(run.code()).isEqualTo(code);
    }
  }

  @ParameterizedTest
  @CsvSource({"1600, OK, 0", "1599, WARNING, 0", "600, WARNING, 0", "599, ERROR, 1"})
  void warnsBeforeTheDiskIsTooFullForABackup(long freeMegabytes, String severity, int code)
      throws IOException {
    var status = new BackupStatus(Duration.ZERO, false, 200_000_000, freeMegabytes * 1_000_000);
    try (FakeDeployment deployment = withoutStandby()) {
      CommandRun run = deployment.kabar(status, "doctor");

      assertThat(run.output()).containsPattern(severity + " +disk: .* requires 600.0 MB");
      assertThat(run.code()).isEqualTo(code);
    }
  }

  @ParameterizedTest
  @CsvSource({"0", "50000", "200000000"})
  void namesAFullDiskFirstWhateverTheSizeOfTheBackups(long lastBytes) throws IOException {
    var status = new BackupStatus(Duration.ZERO, false, lastBytes, 9_000_000);
    try (FakeDeployment deployment = withoutStandby()) {
      CommandRun run = deployment.kabar(status, "doctor");

      assertThat(run.output().lines().filter(line -> line.startsWith("  ")))
          .first()
          .asString()
          .containsPattern("ERROR +disk: .* is full");
      assertThat(run.code()).isOne();
    }
  }

  @ParameterizedTest
  @CsvSource({"9000000, ERROR +disk: .* is full", "100000000, No standby"})
  void namesTheFullDiskOfALocalStackFirst(long free, String first) throws IOException {
    try (FakeDeployment services = withoutStandby()) {
      Deployment stack =
          new Deployment() {
            @Override
            public ServiceClient operator(OperatorApi service) {
              return services.client();
            }

            @Override
            public Optional<Long> freeDataBytes() {
              return Optional.of(free);
            }
          };

      String output = CommandRun.kabar(Map.of(), stack, new String[] {"doctor"}).output();

      assertThat(output.lines().filter(line -> line.startsWith("  ")))
          .first()
          .asString()
          .containsPattern(first);
    }
  }

  @Test
  void otherDeploymentsNeedAStandby() throws IOException {
    try (FakeDeployment deployment = withoutStandby()) {
      CommandRun run = deployment.kabar("doctor", "--strict");

      assertThat(run.output()).contains("No standby").doesNotContain("backup");
      assertThat(run.code()).isOne();
    }
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # findings,                             last line before the counts
          flow:OK provider:OK,                    flow: found
          topics:WARNING flow:OK,                 Fix: topics
          topics:WARNING flow:OK alerts:ERROR,    Fix: alerts
          alerts:WARNING flow:WARNING,            Fix: flow
          alerts:ERROR flow:WARNING,              Fix: alerts
          alerts:ERROR flow:ERROR,                Fix: flow
          flow:ERROR order-service:ERROR,         Fix: order-service
          alerts:ERROR flow:ERROR provider:ERROR, Fix: provider
          outbox:ERROR topics:ERROR,              Fix: topics
          listeners:ERROR topics:ERROR,           Fix: topics
          bounces:ERROR database:ERROR,           Fix: database
          outbox:ERROR topics:WARNING,            Fix: outbox
          provider:OK,                            Not checked.
          """)
  void endsWithTheFlowAndTheFirstThingToFix(String findings, String last) throws IOException {
    String checks = Stream.of(findings.split(" ", -1)).map(DoctorTest::check).collect(joining(","));
    Iterator<String> reports =
        List.of(
                "{'service':'order-service'}",
                "{'service':'outbox-relay'}",
                "{'service':'notification-service','checks':[" + checks + "]}")
            .iterator();
    try (var deployment = new FakeDeployment(_ -> reports.next().replace('\'', '"'))) {
      String[] parts = deployment.kabar("doctor").output().split("Are emails flowing", -1);

      assertThat(parts).hasSize(2);
      assertThat(parts[0]).doesNotContain("flow:");
      assertThat(parts[1])
          .containsOnlyOnce(last)
          .containsPattern(last + "\\RErrors: \\d, warnings: \\d\\.$");
    }
  }

  private static String check(String nameAndSeverity) {
    String[] words = nameAndSeverity.split(":", -1);
    return "{'name':'%s','findings':[{'severity':'%s','message':'found','fix':%s}]}"
        .formatted(words[0], words[1], words[1].equals("OK") ? "null" : "'" + words[0] + "'");
  }

  private static FakeDeployment withoutStandby() throws IOException {
    Iterator<String> services =
        List.of("order-service", "outbox-relay", "notification-service").iterator();
    return new FakeDeployment(
        _ ->
            """
      {"service": "%s", "checks": [{"name": "database", "findings": [
        {"severity": "WARNING", "message": "No standby", "fix": "Add one", "needsServers": true}]}]}
      """
                .formatted(services.next()));
  }
}
