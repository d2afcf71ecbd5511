package id.kabar.cli;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.OsProcess;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands in a data folder that was copied or moved while its stack was running. */
@Tag("slow")
@ResourceLock(Resources.SYSTEM_OUT)
class CopiedStackTest {

  @TempDir Path folder;
  private Process relay;

  @BeforeEach
  void startAStackOfOneProcess() throws IOException {
    LocalStack stack = LocalStack.at(folder.resolve("original"), 0).with(Service.OUTBOX_RELAY, 1);
    stack.folder().claim();
    Path log = stack.instance("outbox-relay").log();
    Files.createDirectories(log.getParent());
    relay = new ProcessBuilder("cat").redirectOutput(log.toFile()).start();
    stack.instance("outbox-relay").adopt(new OsProcess(relay.toHandle()));
    stack.remember();
  }

  @AfterEach
  void stop() {
    relay.destroyForcibly();
  }

  @ParameterizedTest
  @CsvSource({
    "cp -R original other, down, 0",
    "cp -R original other, down --wipe, 0",
    "cp -R original other, kill outbox-relay, 3",
    "cp -R original other, freeze outbox-relay, 3",
    "cp -R original other, scale outbox-relay=0, 3",
    "cp -R original other, where, 3",
    "mv original moved && cp -R moved other, down, 0"
  })
  void copyHasNoRunningStack(String copy, String command, int code) {
    CommandRun run = after(copy, command);

    assertThat(OsProcess.find(relay.pid())).isPresent();
    assertThat(run.code()).isEqualTo(code);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mv original other",
        "mv original other && cp -R other original",
        "cp -R original other && rm -r original", // as mv does between file systems
        "ln -s original other"
      })
  void movedFolderKeepsItsStack(String move) {
    assertThat(after(move, "down").output()).contains("Stopped 1 processes");
    assertThat(OsProcess.find(relay.pid())).isEmpty();
  }

  private CommandRun after(String script, String command) {
    Programs.output(folder, List.of("sh", "-c", script));
    return CommandRun.kabar(folder.resolve("other"), 0, command.split(" ", -1));
  }
}
