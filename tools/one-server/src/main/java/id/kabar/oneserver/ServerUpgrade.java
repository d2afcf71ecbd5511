package id.kabar.oneserver;

import static id.kabar.serviceclient.Programs.quoted;

import id.kabar.oneserver.Backups.Occasion;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** Moves a server folder to a release. Nothing changes until the backup and the images exist. */
public final class ServerUpgrade {

  private final ServerFolder folder;
  private final Containers containers;
  private final Backups backups;
  private final ServerBackup backup;
  private final Consumer<Release> pull;
  private final InstantSource clock;

  public ServerUpgrade(ServerFolder folder, boolean pull) {
    this(
        folder,
        Compose.docker(),
        pull ? new BaseImages()::pull : _ -> {},
        InstantSource.system(),
        new Backups(folder));
  }

  ServerUpgrade(
      ServerFolder folder,
      Compose compose,
      Consumer<Release> pull,
      InstantSource clock,
      Backups backups) {
    this.folder = folder;
    this.containers = new Containers(folder, compose);
    this.backups = backups;
    this.backup = new ServerBackup(folder, compose, clock, backups);
    this.pull = pull;
    this.clock = clock;
  }

  /** Returns the command that undoes the upgrade. */
  public String to(Release release) {
    try (var _ = backups.lock()) {
      Release current = folder.release();
      rejectDowngrade(current, release);
      Optional<String> advice =
          new SettingsCheck(containers, current.version()).require("Nothing was changed.");
      advice.ifPresent(Terminal::caution);
      Path saved = prepare(release);
      boolean repeated =
          current.version().equals(release.version()) && Files.exists(backups.upgradeMarker());
      if (!repeated) {
        backups.mark(backups.upgradeMarker(), restoreCommand(current, saved));
      }
      String back = Files.readString(backups.upgradeMarker());
      activate(release, back);
      Files.delete(backups.upgradeMarker());
      advice.ifPresent(Terminal::caution); // the build's output has buried it
      return back;
    } catch (IOException e) {
      throw backups.failure(e);
    }
  }

  private void rejectDowngrade(Release current, Release release) {
    if (Release.isNewer(current.version(), release.version())) {
      throw new IllegalArgumentException(
          "%s runs Kabar %s, and this command is of %s. To go back, run `./kabar restore FILE` with the backup from before the upgrade."
              .formatted(folder, current.version(), release.version()));
    }
  }

  private Path prepare(Release release) throws IOException {
    try {
      backups.requireSpace(clock.instant());
      containers.startDatabases();
      pull.accept(release); // it can take minutes, by which the backup would be outdated
      backups.requireSpace(clock.instant()); // the images have taken some
      Path saved = backup.writeComplete(Occasion.UPGRADE);
      Terminal.good("Wrote %s", saved);
      containers.build(release, backups.work());
      return saved;
    } catch (ServerFailed e) {
      throw new ServerFailed(e.getMessage() + "\nThe upgrade has changed nothing.", e);
    }
  }

  private void activate(Release release, String back) {
    try {
      if (!folder.release().version().equals(release.version())) {
        // Only consecutive releases may run side by side, and every service is replaced anyway.
        containers.stopServices();
      }
      folder.createFolders();
      folder.install(release);
      containers.start(/* built= */ true);
    } catch (ServerFailed e) {
      throw new ServerFailed(
          "%s Fix the cause and repeat the upgrade, or go back with: %s"
              .formatted(e.getMessage(), back),
          e);
    }
  }

  private String restoreCommand(Release release, Path file) {
    return "%s restore --folder %s %s"
        .formatted(
            quoted(release.command().toString()),
            quoted(folder.toString()),
            quoted(file.toString()));
  }
}
