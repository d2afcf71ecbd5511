package id.kabar.oneserver;

import id.kabar.oneserver.Backups.Occasion;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.orders.RestoreRecovery;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.output.Times;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Restores a backup into a server folder or an empty folder, and leaves it running the given
 * release. It can be repeated after an interruption at any step.
 */
public final class ServerRestore {

  private static final String SHOP_RESTORED = " with --shop-restored";

  private final BackupFile backup;
  private final ServerFolder folder;
  private final Release release;
  private final Containers containers;
  private final Backups backups;
  private final ServerBackup saving;
  private final Compose compose;

  /** Checks the file and the folder, and changes nothing. */
  public ServerRestore(Path file, Path folder, Release release) {
    this(file, folder, release, Compose.docker(), InstantSource.system());
  }

  ServerRestore(Path file, Path path, Release release, Compose compose, InstantSource clock) {
    this.backup = BackupFile.open(file);
    this.folder = new ServerFolder(path);
    this.release = release;
    this.compose = compose;
    this.containers = new Containers(folder, compose);
    this.backups = new Backups(folder);
    this.saving = new ServerBackup(folder, compose, clock);
    backup.verify(release.version());
    requireUsableFolder();
  }

  public ServerFolder folder() {
    return folder;
  }

  public Instant backedUpAt() {
    return backup.time();
  }

  /** What the owner is asked to confirm. */
  public String plan() {
    String source =
        "the backup of %s (Kabar %s)"
            .formatted(Times.exact(backedUpAt()), backup.manifest().version());
    String lost =
        "since the backup are lost. So is a waiting resend of an email that had been sent or discarded. Kabar recovers only what the shop's table has kept.";
    return isNew()
        ? "This sets up and starts Kabar %s in %s from %s. If the old server still runs, first stop its three services, back it up, and run `%s` there. Then restore that backup instead. HTTP reports and pauses %s"
            .formatted(release.version(), folder, source, removeOriginal(), lost)
        : "%sThis replaces both databases of %s with %s, and starts Kabar %s. HTTP reports %s An operator's pause stays if its database is readable."
            .formatted(otherDeployment(), folder, source, release.version(), lost);
  }

  /**
   * Rejects a copy beside the server that was backed up, because both would take rows from the
   * shop's table. A folder that an earlier attempt has unpacked is such a copy too.
   */
  public void rejectRunningOriginal() {
    String original = originalProject();
    boolean isCopy = isNew() || (!folder.project().equals(original) && otherDeployment().isEmpty());
    if (isCopy && compose.isRunning(original)) {
      throw new IllegalArgumentException(
          "The server of this backup, the Compose project %s, runs on this machine. A copy would take rows from the shop's live table and email your customers, so nothing was changed. To test the backup, run `./kabar restore --check FILE`. To move the server, first run `%s`."
              .formatted(original, removeOriginal()));
    }
  }

  private String originalProject() {
    return EnvFile.parse(backup.env()).getOrDefault("COMPOSE_PROJECT_NAME", "");
  }

  /** The command names the project, because its folder may be gone. */
  private String removeOriginal() {
    return "docker compose -p %s down".formatted(Programs.quoted(originalProject()));
  }

  /** A warning, or nothing. A server that was set up from a backup has kept only the password. */
  private String otherDeployment() {
    Map<String, String> saved = EnvFile.parse(backup.env());
    Map<String, String> own = folder.variables();
    return Stream.of("COMPOSE_PROJECT_NAME", "POSTGRES_PASSWORD")
            .anyMatch(name -> own.containsKey(name) && own.get(name).equals(saved.get(name)))
        ? ""
        : "The backup is of ANOTHER DEPLOYMENT: %s, not %s. Its customers would get emails from this one, with this folder's settings. "
            .formatted(saved.get("COMPOSE_PROJECT_NAME"), folder.project());
  }

  /**
   * Returns when the services are healthy. Sending stays paused until {@link
   * RestoreRecovery#finish}.
   *
   * @param save whether to back up the current state first
   * @param restored runs when the data is restored, before the services start
   */
  public void run(boolean save, boolean shopRestored, Runnable restored) {
    rejectRunningOriginal();
    try (var _ = backups.lock()) {
      if (isNew()) {
        markUnfinished();
        OwnersFiles.unpack(backup, folder, release);
      } else {
        showKeptFiles();
      }
      Optional<String> advice = checkSettings();
      advice.ifPresent(Terminal::caution);
      Files.deleteIfExists(backups.pauseMarker());
      new HostSetup(folder, compose.networks()).restore();
      boolean otherRelease = !folder.release().equals(release);
      if (otherRelease) {
        containers.build(release, backups.work());
      }
      replaceDatabases(save, shopRestored);
      backups.mark(backups.pauseMarker(), pausedBy() + (shopRestored ? SHOP_RESTORED : ""));
      Files.deleteIfExists(backups.upgradeMarker());
      Files.delete(backups.restoreMarker());
      restored.run();
      start(otherRelease);
      advice.ifPresent(Terminal::caution); // the build's output has buried it
    } catch (IOException e) {
      throw backups.failure(e);
    }
  }

  /**
   * Starts the services of a paused restore of this file, which may have been interrupted. Returns
   * whether it declared a restore of the shop.
   */
  public boolean continuePaused() {
    try {
      if (Files.exists(backups.restoreMarker())) {
        throw new IllegalArgumentException(
            "The restore of %s ended before the data was restored. Repeat it with that file, without --continue."
                .formatted(Files.readString(backups.restoreMarker()).strip()));
      }
      if (!Files.exists(backups.pauseMarker())) {
        throw new IllegalArgumentException(
            "No restore has left sending paused in %s, so there is nothing to continue. `./kabar notifications status` shows whether emails are sent."
                .formatted(folder));
      }
      String paused = Files.readString(backups.pauseMarker());
      if (!paused.startsWith(pausedBy())) {
        throw new IllegalArgumentException(
            "This file is the backup of %s, but sending was paused by %s. Repeat --continue with the file of that backup."
                .formatted(backedUpAt(), paused));
      }
      start(/* built= */ false);
      return paused.endsWith(SHOP_RESTORED);
    } catch (IOException e) {
      throw backups.failure(e);
    }
  }

  /** Leaves nothing to continue. */
  public void end() {
    try {
      Files.deleteIfExists(backups.pauseMarker());
    } catch (IOException e) {
      throw backups.failure(e);
    }
  }

  /** Once the services run. */
  public RestoreRecovery recovery(boolean shopRestored) {
    return new RestoreRecovery(
        folder.deployment().operator(OperatorApi.NOTIFICATION_SERVICE),
        folder.deployment().operator(OperatorApi.ORDER_SERVICE),
        tableIsWhole(shopRestored),
        RestoreRecovery.TIMEOUT);
  }

  boolean tableIsWhole(boolean shopRestored) {
    return !shopRestored && !Release.isNewer("0.5.0", backup.manifest().version());
  }

  /** It is stored and compared, so its time is not local. */
  private String pausedBy() {
    return RestoreRecovery.PAUSED_BY + backedUpAt();
  }

  /** An unfinished restore may have given the folder this release and the backup's settings. */
  private Optional<String> checkSettings() {
    if (!Files.exists(backups.restoreMarker())) {
      return new SettingsCheck(containers, folder.release().version())
          .require("Nothing was changed.");
    }
    String own = folder.release().version();
    String saved = backup.manifest().version();
    return new SettingsCheck(containers, Release.isNewer(own, saved) ? saved : own)
        .require(
            "No data was restored, and nothing was started; the folder has the settings to edit.");
  }

  private void replaceDatabases(boolean save, boolean shopRestored) {
    containers.stopServices();
    saveState(save);
    try {
      markUnfinished();
      containers.restore(backup, release, backups.work(), shopRestored);
      folder.install(release);
    } catch (ServerFailed | IOException e) {
      throw stoppedBy(e, "Fix the cause and repeat the restore.");
    }
  }

  /** After the services have stopped, so that the saved state is complete. */
  private void saveState(boolean save) {
    try {
      containers.startDatabases();
      if (save && hasState()) {
        if (Files.exists(backups.restoreMarker())) {
          Terminal.caution(
              "An earlier restore has not finished. Saved what it left in %s; that file does not undo the restore.",
              saving.write(Occasion.REPEATED_RESTORE));
        } else {
          Terminal.good("Saved the current state in %s", saving.write(Occasion.RESTORE));
        }
      }
    } catch (ServerFailed e) {
      // Kafka's volume must stay: it shows which repeated reports may have been mailed.
      throw stoppedBy(
          e,
          "No data was changed. If a database is damaged, repeat the restore with --no-save. If it cannot start or was dropped, delete only its volume and repeat the restore: `docker compose rm --stop --force NAME && docker volume rm %s_NAME`, where NAME is orders-db or notifications-db."
              .formatted(folder.project()));
    } catch (IOException e) {
      throw stoppedBy(e, "No data was changed. Fix the cause and repeat the restore.");
    }
  }

  private ServerFailed stoppedBy(Exception cause, String advice) {
    Exception described = cause instanceof IOException io ? backups.failure(io) : cause;
    return new ServerFailed(described.getMessage() + " The services are stopped. " + advice, cause);
  }

  private boolean hasState() {
    return containers.hasTables(Database.NOTIFICATIONS) || containers.hasTables(Database.ORDERS);
  }

  private void start(boolean built) {
    try {
      containers.start(built);
    } catch (ServerFailed e) {
      throw new ServerFailed(
          "%s The data is restored; do not repeat the restore. Fix the cause, run `docker compose up -d --wait%s` there, and continue as shown above."
              .formatted(e.getMessage(), built ? " --build" : ""),
          e);
    }
  }

  private void markUnfinished() throws IOException {
    backups.mark(backups.restoreMarker(), backup.path().toAbsolutePath() + "\n");
  }

  /** The folder's own passwords are those of its volumes, and its keys may have been rotated. */
  private void showKeptFiles() throws IOException {
    List<String> different = new ArrayList<>();
    for (String file : backup.ownersFiles()) {
      if (!file.equals(".env")
          && !backup.matches(BackupFile.FOLDER + file, folder.path().resolve(file))) {
        different.add(file);
      }
    }
    if (!different.isEmpty()) {
      Terminal.caution(
          "The folder keeps its settings and templates. These differ in the backup, which is a ZIP file: %s",
          String.join(", ", different));
    }
  }

  private boolean isNew() {
    return ServerFolder.find(folder.path()).isEmpty();
  }

  private void requireUsableFolder() {
    if (!isNew() || !Files.exists(folder.path()) || Files.exists(backups.restoreMarker())) {
      return;
    }
    List<Path> allowed = List.of(folder.backups(), backup.path().toAbsolutePath().normalize());
    try (Stream<Path> files = Files.list(folder.path())) {
      if (!files.allMatch(allowed::contains)) {
        throw new IllegalArgumentException(
            "%s is neither a server folder nor empty. Name one of those with --folder."
                .formatted(folder));
      }
    } catch (IOException e) {
      throw backups.failure(e);
    }
  }
}
