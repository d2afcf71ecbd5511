package id.kabar.testservers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FailureSummaryTest {

  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  @TempDir Path target;

  @Test
  void namesTheWaitAndTheLogsOfThisRun() throws IOException {
    Path kafka = file("server-logs/kafka-7-1.log", 1);
    Path relay = file("stack-1/logs/outbox-relay-2.log", 2);
    file("server-logs/kafka-6-1.log", -1);
    file("stack-1/kafka/order.paid-0/00000000000000000000.log", 3);
    Throwable timeout =
        catchThrowable(
            () ->
                await("the email")
                    .pollDelay(Duration.ZERO)
                    .atMost(Duration.ofMillis(1))
                    .until(() -> false));

    assertThat(new FailureSummary(target, START).of("a.ShopIT", timeout).lines().map(String::strip))
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .startsWith("Wait timed out at FailureSummaryTest.java:")
                    .contains("the email"),
            line -> assertThat(line).endsWith(target + "/failsafe-reports/a.ShopIT-output.txt"),
            line -> assertThat(line).isEqualTo("Server log: " + relay),
            line -> assertThat(line).isEqualTo("Server log: " + kafka));
  }

  @Test
  void namesTheLineOfTheTestThatCalledAFixturesWait() {
    var timeout = new ConditionTimeoutException("not sent");
    timeout.setStackTrace(
        new StackTraceElement[] {
          new StackTraceElement("org.awaitility.Await", "until", "Await.java", 1),
          new StackTraceElement("id.kabar.Fixture", "awaitSent", "Fixture.java", 2),
          new StackTraceElement("id.kabar.Fixture", "sent", "Fixture.java", 3),
          new StackTraceElement("id.kabar.ShopIT", "pays", "ShopIT.java", 4)
        });

    assertThat(new FailureSummary(target, START).of("id.kabar.ShopIT", timeout))
        .contains("Wait timed out at Fixture.java:2, called from ShopIT.java:4: not sent");
  }

  @Test
  void everyUserOfAServerThatCannotStartGetsItsNameAndALogOutsideItsFolder() {
    var server = new StartedOnce<>(() -> Embedded.started("broken", (_, log) -> broken(log)));

    Throwable first = catchThrowable(server::get);
    Throwable second = new IllegalStateException("No context", catchThrowable(server::get));

    assertThat(second).cause().isSameAs(first);
    assertThat(new FailureSummary(target, START).of("a.ShopTest", second))
        .contains(
            "Server failed: broken failed to start with exit code 3",
            ServerLogs.BUILD_FOLDER.resolve("server-logs/broken-").toString(),
            "no disk space");
  }

  private static ServerProcess broken(Path log) {
    List<String> command = List.of("sh", "-c", "echo no disk space; exit 3");
    return ServerProcess.of("broken", List.of(), log, command, Map.of(), "ready");
  }

  private Path file(String name, int secondsAfterStart) throws IOException {
    Path file = target.resolve(name);
    Files.createDirectories(file.getParent());
    Files.createFile(file);
    return Files.setLastModifiedTime(file, FileTime.from(START.plusSeconds(secondsAfterStart)));
  }
}
