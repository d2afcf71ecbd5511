package id.kabar.faulttesting.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.faulttesting.chaos.Experiment.Options;
import id.kabar.localstack.LocalStack;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChaosRunTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @Test
  void folderWithExistingDataIsLeftAlone(@TempDir Path folder) throws IOException {
    Path kept = Files.writeString(folder.resolve("kabar-stack"), "an existing stack");
    Options options = new Options(1, MINUTE, Set.of(), 1, 1);

    assertThatThrownBy(() -> new ChaosRun(LocalStack.at(folder, 0), options, _ -> {}).run())
        .isInstanceOf(ServerFailed.class)
        .hasMessageContainingAll(folder.toString(), "--data");
    assertThat(kept).exists();
  }

  @Test
  void runThatBreaksNothingOrNeverEndsIsRejected() {
    assertThatThrownBy(() -> new Options(1, Duration.ZERO, Set.of(), 1, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Options(1, Duration.ofDays(2), Set.of(), 1, 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> new Options(1, MINUTE, Set.of(), 0, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
