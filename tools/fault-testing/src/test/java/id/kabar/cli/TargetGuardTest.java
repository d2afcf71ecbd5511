package id.kabar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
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
        "plant poison --on local --relay-url URL",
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
}
