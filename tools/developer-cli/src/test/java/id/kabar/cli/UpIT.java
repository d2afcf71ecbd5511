package id.kabar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Ports;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Starts that fail: each reports why and leaves nothing running. */
@ResourceLock(Resources.SYSTEM_OUT)
@Tag("slow")
class UpIT {

  @TempDir Path checkout;
  private int offset;

  @BeforeEach
  void prepare() throws IOException {
    offset = unusedOffset();
    for (Service service : Service.values()) {
      Path target = Files.createDirectories(checkout.resolve(service.label()).resolve("target"));
      Files.writeString(target.resolve(service.label() + ".jar"), "this is no jar");
    }
  }

  @Test
  void crashOfOneServiceEndsAllAndIsReportedWithItsLog() {
    CommandRun up = kabar("up", "-d");

    assertThat(up.code()).isEqualTo(1);
    assertThat(up.errors())
        .contains("email-stub failed to start with exit code 1", "corrupt jarfile")
        .contains(data().resolve("logs/email-stub.log").toString());
    assertNothingRuns();
  }

  @Test
  void missingJarIsReportedWithTheCommandThatBuildsIt() throws IOException {
    Files.delete(checkout.resolve("email-stub/target/email-stub.jar"));

    CommandRun up = kabar("up", "-d");

    assertThat(up.code()).isEqualTo(1);
    assertThat(up.errors()).contains("email-stub is not built", "`./mvnw package`");
    assertNothingRuns();
  }

  @Test
  void takenPortsAreNamedBeforeAnythingStarts() throws IOException {
    try (ServerSocket orders = new ServerSocket(Service.ORDER_SERVICE.port() + offset);
        ServerSocket kafka = new ServerSocket(Service.KAFKA.port() + offset)) {
      CommandRun up = kabar("up", "-d");

      assertThat(up.code()).isEqualTo(1);
      assertThat(up.errors())
          .contains("Port %s, which order-service needs".formatted(orders.getLocalPort()))
          .contains("Port %s, which kafka needs".formatted(kafka.getLocalPort()))
          .contains("is already in use by process %s".formatted(ProcessHandle.current().pid()))
          .contains("--port-offset");
      assertThat(data().resolve("postgres")).doesNotExist();
    }
  }

  /** Keeps every port below those of {@link Ports#free()} and of outgoing connections. */
  private int unusedOffset() {
    return ThreadLocalRandom.current()
        .ints(100, 300, 700)
        .filter(this::hasFreePorts)
        .findFirst()
        .orElseThrow();
  }

  private boolean hasFreePorts(int candidate) {
    LocalStack stack = LocalStack.at(data(), candidate);
    return Stream.of(Service.values())
        .flatMap(
            service -> stack.with(service, service.scalable() ? 2 : 1).instances(service).stream())
        .flatMap(server -> server.ports().stream())
        .allMatch(Ports::isFree);
  }

  private Path data() {
    return checkout.resolve("data");
  }

  private CommandRun kabar(String... words) {
    System.setProperty("kabar.checkout", checkout.toString());
    try {
      return CommandRun.kabar(data(), offset, words);
    } finally {
      System.clearProperty("kabar.checkout");
    }
  }

  private void assertNothingRuns() {
    assertThat(kabar("status").errors()).contains("No stack is running in");
    assertThat(ProcessHandle.allProcesses())
        .noneMatch(
            process ->
                process
                    .info()
                    .commandLine()
                    .filter(line -> line.contains(checkout.toString()))
                    .isPresent());
  }
}
