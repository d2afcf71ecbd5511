package id.kabar.oneserver;

import id.kabar.oneserver.Backups.Occasion;
import id.kabar.operatorcli.deployment.BackupStatus;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Backs up a server folder while its services run. */
public final class ServerBackup {

  /** A server that is not upgraded yet has neither the table nor the alert. */
  private static final String RECORD_TIME =
      """
      do $$ begin
        if to_regclass('public.last_backup') is not null then
          insert into public.last_backup (completed_at) values (now())
          on conflict (only_row) do update set completed_at = excluded.completed_at;
        end if;
      end $$
      """;

  private final ServerFolder folder;
  private final Containers containers;
  private final Backups backups;
  private final InstantSource clock;

  public ServerBackup(ServerFolder folder) {
    this(folder, Compose.docker(), InstantSource.system());
  }

  ServerBackup(ServerFolder folder, Compose compose, InstantSource clock) {
    this(folder, compose, clock, new Backups(folder));
  }

  ServerBackup(ServerFolder folder, Compose compose, InstantSource clock, Backups backups) {
    this.folder = folder;
    this.containers = new Containers(folder, compose);
    this.backups = backups;
    this.clock = clock;
  }

  /**
   * Deletes old backups only after the new one is complete.
   *
   * @param keep how many backups to keep; null for all
   */
  public Path run(@Nullable Integer keep) {
    try (var _ = backups.lock()) {
      backups.requireSpace(clock.instant());
      Path file = writeComplete(Occasion.REGULAR);
      Terminal.good("Wrote %s (%,d bytes)", file, Files.size(file));
      recordTime();
      if (keep != null) {
        backups.prune(file, keep).forEach(old -> Terminal.info("Deleted %s", old));
      }
      warnAbout(backups.ofOtherDatabases(file));
      return file;
    } catch (IOException e) {
      throw backups.failure(e);
    }
  }

  /** From then on, notification-service raises an alert if no further backup follows. */
  private void recordTime() {
    try {
      containers.query(Database.NOTIFICATIONS, RECORD_TIME);
    } catch (ServerFailed e) {
      Terminal.error(
          "warning: the backup is complete, but its time was not recorded, so the alert for overdue backups does not count it. %s",
          Terminal.lines(e.getMessage()));
    }
  }

  /** On standard error, which a scheduled backup does not discard. */
  private static void warnAbout(List<Path> ofOtherDatabases) {
    if (!ofOtherDatabases.isEmpty()) {
      Terminal.error(
          "warning: backups of other databases than the current ones are never deleted; the newest of %s is %s. If the volumes were lost, run `./kabar restore FILE` with the last backup from before the loss. Otherwise move these files out of the folder.",
          ofOtherDatabases.size(), ofOtherDatabases.getFirst());
    }
  }

  /** Rejects a state that nobody would want back, because its backup would displace a good one. */
  Path writeComplete(Occasion occasion) throws IOException {
    if (Files.exists(backups.restoreMarker())) {
      throw new ServerFailed(
          "No backup was made, because a restore has not finished. " + BackupStatus.FINISH_RESTORE);
    }
    for (Database database : Database.values()) {
      if (!containers.hasTables(database)) {
        throw new ServerFailed(
            "No backup was made, because the database %s is empty. If its volume was lost, run `./kabar restore FILE`; otherwise start Kabar with `docker compose up -d --wait`."
                .formatted(database));
      }
    }
    return write(occasion);
  }

  /** The caller holds the lock. */
  Path write(Occasion occasion) throws IOException {
    Instant startedAt = clock.instant();
    Map<String, Path> files = new HashMap<>();
    for (String file : OwnersFiles.in(folder.path())) {
      files.put(BackupFile.FOLDER + file, folder.path().resolve(file));
    }
    for (Database database : Database.values()) {
      Path dump = backups.work().resolve(database.dumpName());
      containers.dump(database, dump);
      files.put(database.dumpName(), dump);
    }
    String lineage = containers.lineage();
    return backups.add(occasion, folder.release().version(), startedAt, lineage, files);
  }
}
