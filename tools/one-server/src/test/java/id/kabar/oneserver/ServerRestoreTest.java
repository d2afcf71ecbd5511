package id.kabar.oneserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerRestoreTest {

  @TempDir private Path root;
  private GivenServer server;

  @BeforeEach
  void createServer() throws IOException {
    server = new GivenServer(root);
  }

  @Test
  void savesTheStoppedStateAndDeclaresTheLedgerBeforeAnythingStarts() throws IOException {
    Path file = server.backUp(14);
    server.fill("second");

    restore(file);

    assertThat(server.steps)
        .containsExactly(
            "stop",
            "start databases",
            "pg_dump notifications-db",
            "pg_dump orders-db",
            "restore notifications-db declared",
            "restore orders-db",
            "duties",
            "start");
    assertThat(server.databases.values()).containsOnly("first");
    restore(server.backups().getLast());
    assertThat(server.databases.values()).containsOnly("second");
  }

  @Test
  void pausesBeforeTheServicesStartAndContinuesWithoutRestoringAgain() throws IOException {
    Path file = server.backUp(14);
    server.failing = "start";
    assertThatThrownBy(() -> restore(file)).hasMessageContaining("The data is restored");
    assertThat(server.steps).endsWith("restore orders-db", "duties", "start");
    assertThat(server.commands)
        .filteredOn(words -> words.contains("bash"))
        .hasSize(2)
        .allMatch(words -> words.contains("--backup=2026-12-02T00:00:00Z"));
    server.failing = "";
    server.steps.clear();

    assertThat(restoreOf(file).continuePaused()).as("the shop was restored").isFalse();

    assertThat(server.steps).containsExactly("start");

    restoreOf(file).end();
    assertThatThrownBy(() -> restoreOf(file).continuePaused())
        .hasMessageContaining("nothing to continue");
  }

  @Test
  void rejectsACopyBesideTheRunningOriginalButNotARestoreInPlace() throws IOException {
    Path file = server.backUp(14);
    Path copy = Files.createDirectory(root.resolve("copy"));
    server.running = List.of("kabar-old");

    assertThatThrownBy(() -> server.restore(file, copy, "1.9.0"))
        .hasMessageContainingAll("docker compose -p kabar-old down", "--check");
    assertThat(copy).isEmptyDirectory();
    assertThat(server.steps).isEmpty();

    restore(file);
    assertThat(server.steps).endsWith("start");
  }

  @Test
  void planForANewFolderNamesTheCommandThatRemovesTheOldServer() throws IOException {
    Path file = server.backUp(14);

    var copy = new ServerRestore(file, root.resolve("c"), server.release("1.9.0"), server, server);

    assertThat(copy.plan()).contains("docker compose -p kabar-old down");
  }

  @Test
  void rejectsTheRepeatOfACopyIfTheOriginalRunsAgain() throws IOException {
    Path file = server.backUp(14);
    Path copy = root.resolve("copy");
    server.running = List.of("kabar-staging");
    server.failing = "restore orders-db";
    assertThatThrownBy(() -> server.restore(file, copy, "1.9.0"))
        .hasMessageContaining("repeat the restore");

    server.running = List.of("kabar-old");

    assertThatThrownBy(() -> server.restore(file, copy, "1.9.0")).hasMessageContaining("--check");
  }

  @Test
  void failedPauseStartsNothingAndCannotBeContinued() {
    Path file = server.backUp(14);
    server.failing = "restore notifications-db declared";

    assertThatThrownBy(() -> restore(file)).hasMessageContaining("repeat the restore");

    assertThatThrownBy(() -> restoreOf(file).continuePaused())
        .hasMessageContainingAll(file.toString(), "without --continue");
    assertThat(server.steps).doesNotContain("start");
  }

  @Test
  void continuesOnlyTheFileThatWasRestored() throws IOException {
    Path other = server.backUp(14);
    Path file = server.backUp(14);
    restore(file);
    server.steps.clear();

    assertThatThrownBy(() -> restoreOf(other).continuePaused())
        .hasMessageContaining("the restore of " + restoreOf(file).backedUpAt())
        .hasMessageNotContaining("without --continue");

    assertThat(server.steps).doesNotContain("start");
  }

  @Test
  void shopsTableIsNotTrustedIfItWentBackOrTheBackupIsOfAnOlderVersion() throws IOException {
    ServerRestore current = restoreOf(server.backUp(14));
    server.folder.install(server.release("0.4.0"));

    assertThat(current.tableIsWhole(false)).isTrue();
    assertThat(current.tableIsWhole(true)).isFalse();
    assertThat(restoreOf(server.backUp(14)).tableIsWhole(false)).isFalse();
  }

  @Test
  void planSaysWhatIsLost() throws IOException {
    Path file = server.backUp(14);
    var onNewServer =
        new ServerRestore(file, root.resolve("new"), server.release("1.9.0"), server, server);

    assertThat(List.of(restoreOf(file).plan(), onNewServer.plan()))
        .allMatch(plan -> plan.contains("a waiting resend"));
    assertThat(onNewServer.plan()).contains("HTTP reports and pauses since the backup are lost.");
    assertThat(restoreOf(file).plan())
        .contains("HTTP reports since the backup are lost.", "An operator's pause stays");
  }

  @Test
  void databaseThatWasUnhealthyAtItsLastCheckIsRestarted() throws IOException {
    Path file = server.backUp(14);
    server.health = "notifications-db healthy\norders-db unhealthy\n";

    restore(file);

    assertThat(server.steps).startsWith("stop", "restart orders-db", "start databases");
  }

  @Test
  void lostVolumesLeaveNothingToSave() throws IOException {
    Path file = server.backUp(14);
    server.databases.clear();

    restore(file);

    assertThat(server.backups()).containsExactly(file);
  }

  @Test
  void failedSaveChangesNoData() {
    Path file = server.backUp(14);
    server.fill("second");
    server.failing = "pg_dump orders-db";

    assertThatThrownBy(() -> restore(file)).hasMessageContaining("--no-save");

    assertThat(server.databases.values()).containsOnly("second");
  }

  @Test
  void databaseThatCannotStartCostsOnlyItsOwnVolume() {
    Path file = server.backUp(14);
    server.failing = "start databases";

    assertThatThrownBy(() -> restore(file))
        .hasMessageContaining("docker volume rm kabar-old_NAME")
        .hasMessageNotContaining("--volumes");
  }

  @ParameterizedTest
  @ValueSource(strings = {"start databases", "restore notifications-db declared"})
  void failedWriteSaysThatTheServicesAreStopped(String lastStep) {
    Path file = server.backUp(14);
    Path work = new Backups(server.folder).work();
    Path blocked = work.resolve(lastStep.startsWith("start") ? "backup.zip" : "orders.dump");
    server.during =
        step -> {
          if (step.equals(lastStep)) {
            Programs.output(
                work, List.of("sh", "-c", "rm -f \"$0\"; mkdir -p \"$0/x\"", blocked.toString()));
          }
        };

    assertThatThrownBy(() -> restore(file))
        .hasMessageContainingAll("free space", "The services are stopped");
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void rootLeavesWhatItCreatesInANewFolderToItsOwner() throws IOException {
    Path target = Files.setAttribute(Files.createDirectory(root.resolve("new")), "unix:uid", 4242);
    Path file = Files.copy(server.backUp(14), target.resolve("backup.zip"));

    server.restore(file, target, "1.9.0");

    assertThat(Programs.output(target, List.of("find", ".", "-uid", "0")))
        .isEqualToIgnoringNewLines("./backup.zip");
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void restoreInterruptedWhileUnpackingLeavesNothingToRoot() throws IOException {
    Path target = Files.setAttribute(Files.createDirectory(root.resolve("new")), "unix:uid", 4242);
    Path file = server.backUp(14);
    var restore = new ServerRestore(file, target, server.release("1.9.0"), server, server);
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.delete(zip.getPath("folder/order-service.env"));
    }

    assertThatThrownBy(() -> restore.run(true, false, () -> {}))
        .hasMessageContaining("has no folder/order-service.env");

    assertThat(target.resolve("templates/receipt/en/subject.txt")).exists();
    assertThat(Programs.output(target, List.of("find", ".", "-uid", "0"))).isEmpty();
  }

  @Test
  void interruptedRestoreStartsNothingBlocksBackupsAndCanBeRepeated() throws IOException {
    Path file = server.backUp(14);
    server.fill("second");
    server.failing = "restore orders-db";

    assertThatThrownBy(() -> restore(file)).hasMessageContaining("repeat the restore");

    assertThat(server.steps).doesNotContain("start");
    assertThatThrownBy(() -> server.backUp(1)).hasMessageContaining("restore has not finished");
    server.failing = "";
    restore(file);
    assertThat(server.databases.values()).containsOnly("first");
    assertThat(server.backUp(1)).exists();
  }

  @Test
  void repeatedRestoreDoesNotPassOffItsLeftoversAsTheStateBeforeIt() throws IOException {
    Path file = server.backUp(14);
    server.failing = "restore orders-db";
    assertThatThrownBy(() -> restore(file)).hasMessageContaining("repeat the restore");
    server.failing = "";

    restore(file);

    assertThat(server.backups())
        .map(each -> each.getFileName().toString())
        .containsExactly(
            "kabar-20261202-000000Z.zip",
            "kabar-20261203-000000Z-before-restore.zip",
            "kabar-20261204-000000Z-half-restored.zip");
    assertThat(new Backups(server.folder).status(Instant.parse("2026-12-05T00:00:00Z")).age())
        .hasDays(3);
  }

  @Test
  void failedStartNeedsOnlyAnotherStart() {
    Path file = server.backUp(14);
    server.failing = "start";

    assertThatThrownBy(() -> restore(file)).hasMessageContaining("`docker compose up -d --wait`");

    assertThat(server.steps).endsWith("duties", "start");
  }

  @Test
  void planWarnsOfTheBackupOfAnotherDeploymentButNotOfAMovedOne() throws IOException {
    ServerRestore restore = restoreOf(server.backUp(14));

    server.folder.set(Map.of("COMPOSE_PROJECT_NAME", "kabar-new"));
    assertThat(restore.plan()).startsWith("This replaces");

    server.folder.set(Map.of("POSTGRES_PASSWORD", "other"));
    assertThat(restore.plan()).contains("ANOTHER DEPLOYMENT: kabar-old, not kabar-new");
  }

  @Test
  void setsUpAnEmptyFolderAsAnotherProject() throws IOException {
    Path target = Files.createDirectory(root.resolve("new"));
    Path file = Files.copy(server.backUp(14), target.resolve("backup.zip"));
    server.databases.clear();

    server.restore(file, target, "1.10.0");

    ServerFolder folder = ServerFolder.open(target);
    assertThat(folder.project()).startsWith("kabar-new-");
    assertThat(folder.variable("SECRET")).isEqualTo("s");
    assertThat(folder.release()).isEqualTo(server.release("1.10.0"));
    Map.of(
            "order-service.env",
            "rw-------",
            "secrets",
            "rwx------",
            "secrets/orders-key",
            "rw-r--r--",
            "templates/receipt",
            "rwxr-xr-x",
            "templates/receipt/en/subject.txt",
            "rw-r--r--")
        .forEach(
            (name, mode) -> assertThat(permissions(target.resolve(name))).as(name).isEqualTo(mode));
  }

  @Test
  void rejectsAFolderWithOtherFiles() {
    Path file = server.backUp(14);

    assertThatThrownBy(() -> server.restore(file, root, "1.9.0"))
        .hasMessageContaining("neither a server folder nor empty");
  }

  @Test
  void rejectsABackupOfALaterVersion() throws IOException {
    server.upgrade("1.10.0");

    assertRejected(server.backUp(14), "Restore it with release 1.10.0");
  }

  @Test
  void rejectsATruncatedFile() throws IOException {
    Path file = server.backUp(14);
    byte[] whole = Files.readAllBytes(file);
    Files.write(file, Arrays.copyOf(whole, whole.length - 30));

    assertRejected(file, "truncated");
  }

  @Test
  void rejectsAChangedEntryAndAForeignZipFile() throws IOException {
    Path file = server.backUp(14);
    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.writeString(zip.getPath("orders.dump"), "changed");
    }
    assertRejected(file, "checksum of orders.dump");

    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.writeString(zip.getPath("kabar-backup.json"), "{}");
    }
    assertRejected(file, "manifest is invalid");

    try (FileSystem zip = FileSystems.newFileSystem(file)) {
      Files.delete(zip.getPath("kabar-backup.json"));
    }
    assertRejected(file, "has no kabar-backup.json");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "folder/../x.env",
        "folder/templates/../../x",
        "folder//x.env",
        "folder/compose.yaml",
        "/x"
      })
  void rejectsAnEntryThatNoBackupHas(String name) throws IOException {
    Map<String, Path> entries = new HashMap<>();
    for (String each :
        Arrays.asList(
            "orders.dump", "notifications.dump", "folder/.env", "folder/order-service.env", name)) {
      entries.put(each, server.folder.path().resolve(".env"));
    }
    Path file = root.resolve("unsafe.zip");
    BackupFile.write(Files.newOutputStream(file), "1.9.0", Instant.EPOCH, "1/1", entries);

    assertRejected(file, "unexpected entry " + name);
  }

  private void assertRejected(Path file, String cause) {
    assertThatThrownBy(() -> restore(file)).hasMessageContaining(cause);
    assertThat(server.steps).isEmpty();
  }

  private void restore(Path file) throws IOException {
    server.restore(file, server.folder.path(), "1.9.0");
  }

  private ServerRestore restoreOf(Path file) throws IOException {
    return new ServerRestore(file, server.folder.path(), server.release("1.9.0"), server, server);
  }

  private static String permissions(Path path) {
    try {
      return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }
}
