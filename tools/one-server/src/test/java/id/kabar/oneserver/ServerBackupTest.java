package id.kabar.oneserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.serviceclient.Programs;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

class ServerBackupTest {

  @TempDir private Path root;
  private GivenServer server;

  @BeforeEach
  void createServer() throws IOException {
    server = new GivenServer(root);
  }

  @Test
  void writesOnePrivateFileWithTheOwnersFiles() throws IOException {
    Files.writeString(server.folder.path().resolve("release.tar.gz"), "not a setting");

    Path file = server.backUp(14);

    assertThat(server.backups()).containsExactly(file);
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(BackupFile.open(file).ownersFiles())
        .containsExactly(
            ".env",
            "notification-service.env",
            "order-service.env",
            "secrets/orders-key",
            "templates/receipt/en/subject.txt");
  }

  @Test
  void failedBackupLeavesNoFileAndDeletesNone() throws IOException {
    Path good = server.backUp(1);
    server.failing = "pg_dump orders-db";

    assertThatThrownBy(() -> server.backUp(1)).hasMessageContaining("Failed to dump");

    assertThat(server.backups()).containsExactly(good);
  }

  @Test
  void onlyACompleteRegularBackupRecordsItsTime() throws IOException {
    Path file = server.backUp(null);
    assertThat(server.recordedBackups).isOne();

    server.upgrade("1.9.1");
    server.restore(file, server.folder.path(), "1.9.1");
    server.failing = "pg_dump orders-db";
    assertThatThrownBy(() -> server.backUp(null)).hasMessageContaining("Failed to dump");

    assertThat(server.recordedBackups).isOne();
  }

  @Test
  void failureToRecordTheTimeOnlyWarns() throws IOException {
    server.backUp(1);
    server.failing = "record";
    var errors = new ByteArrayOutputStream();
    PrintStream standardError = System.err;
    System.setErr(new PrintStream(errors, true, UTF_8));
    try {
      Path file = server.backUp(1);

      assertThat(server.backups()).containsExactly(file);
      assertThat(errors.toString(UTF_8)).contains("its time was not recorded");
    } finally {
      System.setErr(standardError);
    }
  }

  @Test
  void requiresThreeTimesTheLastBackupAndNamesTheOldestFilesThatSuffice() throws IOException {
    List<Path> files = List.of(server.backUp(3), server.backUp(3), server.backUp(3));
    server.freeBytes = 3 * Files.size(files.getLast()) - 1;

    assertThatThrownBy(() -> server.backUp(1))
        .hasMessageEndingWith("remove these files:\n  " + files.getFirst());
    assertThat(server.steps).isEmpty();
    assertThat(server.backups()).isEqualTo(files);

    server.freeBytes++;
    assertThat(server.backUp(1)).exists();
  }

  @Test
  void neverSuggestsRemovingTheLastBackupOrOneOfOtherDatabases() {
    server.backUp(null);
    server.migratedAt = "2";
    Path older = server.backUp(null);
    server.backUp(null);
    server.freeBytes = 0;

    assertThatThrownBy(() -> server.backUp(1)).hasMessageEndingWith("only a part:\n  " + older);
  }

  @Test
  void measuresTheFreeSpaceAlsoWithoutAFolderOfBackups() {
    assertThat(new Backups(new ServerFolder(root)).status(server.instant()).freeBytes())
        .isPositive();
  }

  @Test
  void emptyDatabaseIsNotBackedUp() {
    server.databases.remove("orders-db");

    assertThatThrownBy(() -> server.backUp(1)).hasMessageContaining("orders is empty");
  }

  @Test
  void keepsTheNewestAndWhatWasSavedSince() throws IOException {
    server.backUp(2);
    server.upgrade("1.9.1");
    Path second = server.backUp(2);
    server.upgrade("1.9.2");
    Path foreign = Files.createFile(server.folder.backups().resolve("by-hand.zip"));

    Path third = server.backUp(2);

    assertThat(server.backups())
        .containsExactly(
            foreign,
            second,
            third.resolveSibling("kabar-20261209-000000Z-before-upgrade.zip"),
            third);
  }

  @Test
  void deletesNothingWithoutANumberToKeep() throws IOException {
    for (int i = 0; i < 15; i++) {
      server.backUp(null);
    }

    assertThat(server.backups()).hasSize(15);
  }

  @Test
  void backupsOfEmptiedVolumesDoNotDisplaceTheGoodOnes() throws IOException {
    Path good = server.backUp(1);
    server.migratedAt = "2";
    server.backUp(1);

    Path latest = server.backUp(1);

    assertThat(server.backups()).containsExactly(good, latest);
    assertThat(new Backups(server.folder).ofOtherDatabases(latest)).containsExactly(good);
  }

  @Test
  @EnabledIfSystemProperty(named = "user.name", matches = "root")
  void runOfRootLeavesNothingThatTheOwnerCannotDeleteOrRewrite() throws IOException {
    Path backups = Files.setAttribute(server.folder.backups(), "unix:uid", 4242);
    List<String> ofRoot = new ArrayList<>();
    server.during =
        _ ->
            ofRoot.addAll(
                Programs.output(
                        backups,
                        List.of(
                            "find",
                            ".",
                            "-uid",
                            "0",
                            "(",
                            "-type",
                            "d",
                            "-o",
                            "!",
                            "-path",
                            "./.work/*",
                            ")"))
                    .lines()
                    .toList());

    server.upgrade("1.10.0");

    assertThat(server.steps).contains("build", "start");
    assertThat(ofRoot).isEmpty();
  }

  @Test
  void damagedFileIsNeitherTheLastBackupNorOneToKeep() throws IOException {
    Path good = server.backUp(2);
    Files.writeString(server.backUp(2), "truncated");

    assertThat(new Backups(server.folder).status(Instant.parse("2026-12-04T00:00:00Z")).age())
        .isEqualTo(Duration.ofDays(2));
    server.backUp(2);
    assertThat(good).exists();
  }

  @Test
  void doesNotOverlapWithAnotherRun() throws IOException {
    try (var _ = new Backups(server.folder).lock()) {
      assertThatThrownBy(() -> server.backUp(1)).hasMessageContaining("Another backup");
    }
    assertThat(server.backUp(1)).exists();
  }
}
