package id.kabar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ResourceLock(Resources.SYSTEM_OUT)
class TargetGuardTest {

  @TempDir Path data;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill kafka",
        "freeze kafka",
        "down --wipe",
        "inject malformed --on local --relay-url URL",
        "stub fail {} --on local --context prod",
        "demo"
      })
  void localCommandsRejectARemoteTarget(String command) {
    String url = "https://localhost:" + Ports.free();
    String[] words = ("--data DATA " + command).replace("URL", url).split(" ", -1);
    words[1] = data.toString();

    CommandRun run =
        CommandRun.kabar(Map.of("HOME", data.toString(), "KABAR_RELAY_URL", url), words);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains("works only on this machine");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pay",
        "demo",
        "kill kafka",
        "down --wipe",
        "stub reset",
        "check",
        "psql orders",
        "topic order.paid --on compose"
      })
  void demoAndFaultCommandsRejectAServerFolder(String command) throws IOException {
    CommandRun run = inServerFolder(command);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains("does not act on the server folder " + data);
  }

  @ParameterizedTest
  @CsvSource({
    "doctor, selects another deployment",
    "status, selects another deployment",
    "doctor --context prod, selects a remote one"
  })
  void serverFolderIsNotCombinedWithAnotherDeployment(String command, String cause)
      throws IOException {
    CommandRun run = inServerFolder(command);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains(cause);
  }

  @Test
  void newKeyBelongsIntoTheServerFolder() throws IOException {
    assertThat(inServerFolder("key create shop").output())
        .contains("Put these into " + data.resolve("order-service.env"));
  }

  /** With a data folder, so that a failing guard cannot reach a developer's stack. */
  private CommandRun inServerFolder(String command) throws IOException {
    Files.createFile(data.resolve(".env"));
    Files.createFile(data.resolve("order-service.env"));
    String[] words = ("--folder FOLDER " + command).split(" ", -1);
    words[1] = data.toString();
    return CommandRun.kabar(Map.of("KABAR_DATA", data.resolve("stack").toString()), words);
  }
}
