package id.kabar.oneserver;

import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.output.Times;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;

/**
 * Restores a backup into temporary databases that have no network. It starts no service and uses
 * none of the backup's settings, so nothing can reach the shop or a provider.
 */
public final class RestoreCheck {

  private final BackupFile backup;
  private final Release release;
  private final Compose compose;

  public RestoreCheck(Path file, Release release) {
    this(file, release, Compose.docker());
  }

  RestoreCheck(Path file, Release release, Compose compose) {
    this.backup = BackupFile.open(file);
    this.release = release;
    this.compose = compose;
  }

  /** Returns what was restored, in a sentence. */
  public String run() {
    backup.verify(release.version());
    try {
      var containers = new Containers(temporaryFolder(), compose, "see the output above");
      Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(containers))); // for Ctrl-C
      try {
        return restoreInto(containers);
      } finally {
        remove(containers);
      }
    } catch (IOException e) {
      throw new ServerFailed(
          "Cannot write to the temporary folder: %s. Check its free space.".formatted(e), e);
    }
  }

  private ServerFolder temporaryFolder() throws IOException {
    var folder = new ServerFolder(Files.createTempDirectory("kabar-check"));
    folder.write(
        ".env",
        "COMPOSE_PROJECT_NAME=kabar-check-%.8s\n".formatted(UUID.randomUUID()),
        ServerFolder.PRIVATE);
    folder.install(release);
    folder.write("compose.yaml", ServerFolder.resource("compose.check.yaml"), ServerFolder.PRIVATE);
    return folder;
  }

  private String restoreInto(Containers containers) throws IOException {
    Path work = containers.folder().path();
    containers.startDatabases();
    containers.restore(backup, release, work, false);
    return "The backup of %s (Kabar %s) restores. Orders: %s."
        .formatted(
            Times.exact(backup.time()),
            backup.manifest().version(),
            containers.query(Database.ORDERS, "select count(*) from public.orders"));
  }

  private synchronized void remove(Containers containers) {
    Path folder = containers.folder().path();
    try {
      if (Files.exists(folder)) {
        try {
          containers.removeWithVolumes();
        } finally {
          ServerFolder.deleteRecursively(folder);
        }
      }
    } catch (IOException | ServerFailed e) {
      Terminal.error(
          "warning: %s Delete any containers, volumes and temporary folders named kabar-check*; they may hold customer data.",
          Terminal.lines(e.getMessage()));
    }
  }
}
