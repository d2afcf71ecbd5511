package id.kabar.oneserver;

import static java.nio.file.StandardCopyOption.ATOMIC_MOVE;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;
import static java.util.stream.Collectors.toList;

import id.kabar.operatorcli.deployment.BackupStatus;
import id.kabar.serviceclient.ServerFailed;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder {@code backups} of a server folder. A file gets its name only when it is complete. */
final class Backups {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final Pattern FILE =
      Pattern.compile(
          "kabar-\\d{8}-\\d{6}Z(-before-upgrade|-before-restore|-half-restored)?\\.zip");

  private static final FileAttribute<?> PRIVATE =
      PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

  /** Why a backup was made. */
  enum Occasion {
    REGULAR("Z.zip"),
    UPGRADE("Z-before-upgrade.zip"),
    RESTORE("Z-before-restore.zip"),
    REPEATED_RESTORE("Z-half-restored.zip");

    private final String ending;

    Occasion(String ending) {
      this.ending = ending;
    }

    private boolean names(Path file) {
      return file.toString().endsWith(ending);
    }
  }

  private final ServerFolder server;
  private final Path folder;
  private final LongSupplier freeBytes;

  /** The folder may be missing, or on another disk than the server folder. */
  Backups(ServerFolder server) {
    this(
        server,
        () ->
            (Files.exists(server.backups()) ? server.backups() : server.path())
                .toFile()
                .getUsableSpace());
  }

  Backups(ServerFolder server, LongSupplier freeBytes) {
    this.freeBytes = freeBytes;
    this.server = server;
    this.folder = server.backups();
  }

  /** Excludes other backups, restores and upgrades, and provides an empty {@link #work} folder. */
  Closeable lock() throws IOException {
    if (!Files.isDirectory(folder)) {
      Files.createDirectories(server.path());
      FolderOwner.leave(Files.createDirectory(folder, PRIVATE));
    }
    FileChannel lock = FileChannel.open(folder.resolve(".lock"), CREATE, WRITE);
    try {
      if (!acquire(lock)) {
        throw new ServerFailed(
            "Another backup, restore or upgrade is running in %s. Retry when it has ended."
                .formatted(server));
      }
      FolderOwner.leave(folder.resolve(".lock"));
      deleteWork(); // of a run that was killed
      FolderOwner.leave(Files.createDirectory(work(), PRIVATE));
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
    return () -> {
      try (lock) {
        deleteWork();
      }
    };
  }

  private static boolean acquire(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException heldByThisProcess) {
      return false;
    }
  }

  ServerFailed failure(IOException cause) {
    return new ServerFailed(
        "Cannot read or write in %s: %s. Check the free space and who owns the folder."
            .formatted(server, cause),
        cause);
  }

  /** For temporary files of the holder of the lock. */
  Path work() {
    return folder.resolve(".work");
  }

  /** Exists while the databases may be of different times. */
  Path restoreMarker() {
    return folder.resolve(".restoring");
  }

  /** Exists from the pause of a restore until its last step. */
  Path pauseMarker() {
    return folder.resolve(".paused");
  }

  /** Exists until an upgrade has succeeded, and holds the command that undoes it. */
  Path upgradeMarker() {
    return folder.resolve(".upgrading");
  }

  /** Writes one of the markers. */
  void mark(Path marker, String text) throws IOException {
    FolderOwner.leave(Files.writeString(marker, text));
  }

  /** Writes a backup of these files, reads it back, and then makes it visible. */
  Path add(Occasion occasion, String version, Instant at, String lineage, Map<String, Path> files)
      throws IOException {
    Path partial = work().resolve("backup.zip");
    Files.createFile(
        partial,
        PosixFilePermissions.asFileAttribute(
            PosixFilePermissions.fromString(ServerFolder.PRIVATE)));
    BackupFile.write(Files.newOutputStream(partial), version, at, lineage, files);
    sync(partial);
    BackupFile.open(partial).verify(version);
    Path file = folder.resolve("kabar-" + TIME.format(at).replace("Z", occasion.ending));
    FolderOwner.leave(partial);
    Files.move(partial, file, ATOMIC_MOVE);
    sync(folder);
    return file;
  }

  /**
   * Keeps the latest backup and enough other regular ones, and whatever was saved since the oldest
   * of them. Deletes only backups of the same databases as the latest, and returns them.
   */
  List<Path> prune(Path latest, int keep) throws IOException {
    List<Path> files = byLineage(latest).getOrDefault(true, List.of());
    // Not counting files from the future, which a wrong clock has named.
    Optional<Path> oldestKept =
        files.stream()
            .filter(file -> file.compareTo(latest) <= 0 && Occasion.REGULAR.names(file))
            .skip(keep - 1L)
            .findFirst();
    List<Path> expired =
        oldestKept
            .map(kept -> files.stream().filter(file -> file.compareTo(kept) < 0).toList())
            .orElse(List.of());
    for (Path file : expired) {
      Files.delete(file);
    }
    return expired;
  }

  /** The backups of other databases than the latest, newest first. */
  List<Path> ofOtherDatabases(Path latest) throws IOException {
    return byLineage(latest).getOrDefault(false, List.of()).stream()
        .filter(file -> !isReplacedState(file))
        .toList();
  }

  /** The readable backups, newest first, by whether they have the lineage of this one. */
  private Map<Boolean, List<Path>> byLineage(Path backup) throws IOException {
    String lineage = BackupFile.open(backup).manifest().lineage();
    return newestFirst().stream()
        .flatMap(file -> open(file).stream())
        .collect(
            partitioningBy(
                each -> each.manifest().lineage().equals(lineage),
                mapping(BackupFile::path, toList())));
  }

  /** The state that a restore replaced is no backup of the current one. */
  private static boolean isReplacedState(Path file) {
    return Occasion.RESTORE.names(file) || Occasion.REPEATED_RESTORE.names(file);
  }

  BackupStatus status(Instant now) {
    try {
      BackupFile last = last(now).orElse(null);
      return new BackupStatus(
          last == null ? null : Duration.between(last.manifest().createdAt(), now),
          Files.exists(restoreMarker()),
          last == null ? 0 : Files.size(last.path()),
          freeBytes.getAsLong());
    } catch (IOException e) {
      throw failure(e);
    }
  }

  /** Rejects a backup that could fill the disk, which the databases usually share. */
  void requireSpace(Instant now) throws IOException {
    BackupStatus status = status(now);
    if (status.missingBytes() > 0) {
      throw new ServerFailed(
          "No backup was made, and nothing was deleted. %s %s"
              .formatted(
                  status.describeSpace(),
                  howToFree(status.missingBytes(), last(now).orElseThrow().path())));
    }
  }

  /** Names the oldest files that suffice, but never the last backup or one of other databases. */
  private String howToFree(long bytes, Path last) throws IOException {
    var files = new StringBuilder();
    long freed = 0;
    for (Path file : byLineage(last).getOrDefault(true, List.of()).reversed()) {
      if (freed < bytes && file.compareTo(last) < 0) {
        files.append("\n  ").append(file);
        freed += Files.size(file);
      }
    }
    if (freed >= bytes) {
      return "Enlarge the disk, or lower --keep and remove these files:" + files;
    }
    return "Enlarge the disk, or free other space on it."
        + (files.isEmpty() ? "" : " Removing these files frees only a part:" + files);
  }

  private Optional<BackupFile> last(Instant now) throws IOException {
    return newestFirst().stream()
        .filter(file -> !isReplacedState(file))
        .flatMap(file -> open(file).stream())
        .filter(backup -> !backup.manifest().createdAt().isAfter(now))
        .findFirst();
  }

  private List<Path> newestFirst() throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> FILE.matcher(file.getFileName().toString()).matches())
          .sorted(Comparator.reverseOrder())
          .toList();
    }
  }

  private static Optional<BackupFile> open(Path file) {
    try {
      return Optional.of(BackupFile.open(file));
    } catch (ServerFailed notABackup) {
      return Optional.empty();
    }
  }

  private void deleteWork() throws IOException {
    if (Files.exists(work())) {
      ServerFolder.deleteRecursively(work());
    }
  }

  private static void sync(Path path) throws IOException {
    try (FileChannel channel = FileChannel.open(path, READ)) {
      channel.force(true);
    }
  }
}
