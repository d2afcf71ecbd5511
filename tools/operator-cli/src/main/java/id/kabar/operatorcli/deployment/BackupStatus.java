package id.kabar.operatorcli.deployment;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The backups of a deployment on one server.
 *
 * @param age of the newest complete backup; null if there is none
 * @param restoreUnfinished whether a restore has begun to replace the databases and not ended
 */
public record BackupStatus(@Nullable Duration age, boolean restoreUnfinished) {

  /** Repeating the restore would undo whatever Kabar has done since. */
  public static final String FINISH_RESTORE =
      "Run `./kabar restore FILE` again. If Kabar has run since, first read docs/operations/backup-and-failover.md#if-a-restore-fails.";

  /** A daily backup, with room for its duration and for a change to winter time. */
  private static final Duration MAXIMUM_AGE = Duration.ofHours(26);

  private static final String FIX =
      "Run `./kabar backup`, and schedule it at least daily; see docs/operations/backup-and-failover.md.";

  Doctor.Finding assess() {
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
