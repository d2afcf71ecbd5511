package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoreCheckTest {

  private final Set<Path> folders = new HashSet<>();
  private GivenServer server;
  private Path file;

  @BeforeEach
  void backUp(@TempDir Path root) throws IOException {
    server = new GivenServer(root);
    file = server.backUp(null);
  }

  @Test
  void restoresBothDatabasesInAProjectOfItsOwnAndRemovesIt() throws IOException {
    assertThat(check("1.10.0")).contains("(Kabar 1.9.0) restores");

    assertThat(server.steps)
        .containsExactly(
            "start databases", "restore notifications-db declared", "restore orders-db", "down");
    assertThat(folders).singleElement().satisfies(it -> assertThat(it).doesNotExist());
  }

  @ParameterizedTest
  @ValueSource(strings = {"start databases", "restore orders-db"})
  void failureLeavesNothingBehind(String step) {
    server.failing = step;

    assertThatThrownBy(() -> check("1.9.0")).hasMessageEndingWith("see the output above.");

    assertThat(server.steps).endsWith(step, "down");
    assertThat(folders).singleElement().satisfies(it -> assertThat(it).doesNotExist());
  }

  @Test
  void backupOfANewerReleaseStartsNothing() {
    assertThatThrownBy(() -> check("1.8.0")).hasMessageContaining("Restore it with release 1.9.0");

    assertThat(server.steps).isEmpty();
  }

  private String check(String version) throws IOException {
    Compose isolated =
        (folder, input, output, arguments) -> {
          folders.add(folder.path());
          assertThat(folder.project()).startsWith("kabar-check-");
          assertThat(folder.variables()).doesNotContainKey("SECRET");
          assertThat(folder.path().resolve("compose.yaml"))
              .content()
              .contains("network_mode: none");
          return server.run(folder, input, output, arguments);
        };
    return new RestoreCheck(file, server.release(version), isolated).run();
  }
}
