package id.kabar.operatorcli.deployment;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The backups of a deployment on one server.
 *
 * @param age of the newest complete backup; null if there is none
 * @param restoreUnfinished whether a restore has begun to replace the databases and not ended
 * @param lastBytes the size of that backup; 0 if there is none
 * @param freeBytes the free space on the disk of the backups
 */
public record BackupStatus(
    @Nullable Duration age, boolean restoreUnfinished, long lastBytes, long freeBytes) {

  /** Repeating the restore would undo whatever Kabar has done since. */
  public static final String FINISH_RESTORE =
      "Run `./kabar restore FILE` again. If Kabar has run since, first read docs/operations/backup-and-failover.md#if-a-restore-fails.";

  /** A daily backup, with room for its duration and for a change to winter time. */
  private static final Duration MAXIMUM_AGE = Duration.ofHours(26);

  private static final String FIX =
      "Run `./kabar backup`, and schedule it at least daily; see docs/guides/one-server.md#back-up-and-restore.";

  /** The dumps and the file exist side by side, and the databases need room meanwhile. */
  private static final int SPACE_FACTOR = 3;

  /** The warning begins this many bytes before backups stop. */
  private static final long RESERVE = 1_000_000_000;

  /** A failed write leaves a few megabytes free: PostgreSQL allocates 16 MB at a time. */
  static final long FULL = 100_000_000;

  /** The bytes to free before another backup can start; zero or negative if it can. */
  public long missingBytes() {
    return SPACE_FACTOR * lastBytes - freeBytes;
  }

  /** A sentence with the free and the required space. */
  public String describeSpace() {
    String free = "The disk of the backups has " + megabytes(freeBytes) + " free";
    return lastBytes == 0
        ? free + "."
        : "%s, and a backup requires %s, %s times the size of the last one."
            .formatted(free, megabytes(SPACE_FACTOR * lastBytes), SPACE_FACTOR);
  }

  private static String megabytes(long bytes) {
    return String.format(Locale.ROOT, "%,.1f MB", bytes / 1e6);
  }

  List<Doctor.Finding> assess() {
    return List.of(assessSpace(), assessAge());
  }

  private Doctor.Finding assessSpace() {
    if (missingBytes() + RESERVE <= 0) {
      return new Doctor.Finding("server", "disk", "OK", describeSpace(), null);
    }
    String fix =
        "Free at least %s: remove old backups and lower --keep, or enlarge the disk."
            .formatted(megabytes(missingBytes() + RESERVE));
    if (freeBytes < FULL) {
      String full = "The disk is full, which stops any database or broker on it. ";
      return new Doctor.Finding("server", "disk", "ERROR", full + describeSpace(), fix);
    }
    return new Doctor.Finding(
        "server", "disk", missingBytes() > 0 ? "ERROR" : "WARNING", describeSpace(), fix);
  }

  private Doctor.Finding assessAge() {
    if (restoreUnfinished) {
      return finding("ERROR", "A restore has not finished.", FINISH_RESTORE);
    }
    if (age == null) {
      return finding("WARNING", "There is no backup: losing the disk loses all data.", FIX);
    }
    String message =
        "The last backup is %s h %s min old.".formatted(age.toHours(), age.toMinutesPart());
    return age.compareTo(MAXIMUM_AGE) > 0
        ? finding("WARNING", message, FIX)
        : finding("OK", message, null);
  }

  private static Doctor.Finding finding(String severity, String message, @Nullable String fix) {
    return new Doctor.Finding("server", "backup", severity, message, fix);
  }
}
