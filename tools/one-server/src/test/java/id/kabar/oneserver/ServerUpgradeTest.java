package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerUpgradeTest {

  @TempDir private Path root;
  private GivenServer server;

  @BeforeEach
  void createServer() throws IOException {
    server = new GivenServer(root);
  }

  @Test
  void doesNotStartWithoutSpaceForItsBackup() throws IOException {
    Path last = server.backUp(null);
    server.freeBytes = 1;

    assertThatThrownBy(() -> server.upgrade("1.10.0"))
        .hasMessageContainingAll("Enlarge the disk", "changed nothing");

    assertThat(server.steps).isEmpty();
    assertThat(server.backups()).containsExactly(last);
  }

  @Test
  void checksTheSpaceAgainAfterPullingTheImages() {
    server.backUp(null);
    server.during = _ -> server.freeBytes = 1;

    assertThatThrownBy(() -> server.upgrade("1.10.0")).hasMessageContaining("Enlarge the disk");

    assertThat(server.steps).endsWith("pull");
  }

  @Test
  void backsUpAndBuildsBeforeItReplacesKabarsFilesOnly() throws IOException {
    server.upgrade("1.10.0");

    assertThat(server.steps)
        .containsExactly(
            "start databases",
            "pull",
            "pg_dump notifications-db",
            "pg_dump orders-db",
            "build",
            "stop",
            "start");
    assertThat(server.folder.release()).isEqualTo(server.release("1.10.0"));
    assertThat(server.folder.path().resolve("compose.base.yaml")).hasContent("1.10.0");
    assertThat(server.folder.variable("SECRET")).isEqualTo("s");
  }

  @Test
  void upgradeToTheSameVersionStopsNoService() throws IOException {
    server.upgrade("1.9.0");

    assertThat(server.steps).endsWith("build", "start");
  }

  @Test
  void newVersionStartsOnlyAfterTheOldOneHasStopped() throws IOException {
    server.failing = "stop";
    assertThatThrownBy(() -> server.upgrade("1.10.0")).hasMessageContaining("repeat the upgrade");
    assertThat(server.steps).doesNotContain("start");
    server.failing = "";

    server.upgrade("1.10.0");

    assertThat(server.steps).endsWith("stop", "start");
  }

  @ParameterizedTest
  @ValueSource(strings = {"pg_dump orders-db", "build"})
  void failedPreparationChangesNothing(String step) {
    server.failing = step;

    assertThatThrownBy(() -> server.upgrade("1.10.0")).hasMessageContaining("changed nothing");

    assertThat(server.steps).last().isEqualTo(step);
    assertThat(server.folder.release().version()).isEqualTo("1.9.0");
    assertThat(server.folder.path().resolve("compose.base.yaml")).hasContent("1.9.0");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8.12", "1.9.0-rc.1"})
  void rejectsADowngrade(String version) {
    assertThatThrownBy(() -> server.upgrade(version)).hasMessageContaining("To go back");

    assertThat(server.steps).isEmpty();
  }

  @Test
  void repeatedUpgradeStillLeadsBackToTheOldRelease() throws IOException {
    server.failing = "start";
    assertThatThrownBy(() -> server.upgrade("1.10.0")).hasMessageContaining("go back with");
    server.failing = "";
    server.fill("migrated");

    String back = server.upgrade("1.10.0");

    Path first = server.backups().getFirst();
    assertThat(back).contains("kabar-1.9.0/kabar", first.toString());
    server.restore(first, server.folder.path(), "1.9.0");
    assertThat(server.folder.release().version()).isEqualTo("1.9.0");
    assertThat(server.databases.values()).containsOnly("first");
  }
}
