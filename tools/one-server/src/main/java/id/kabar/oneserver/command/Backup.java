package id.kabar.oneserver.command;

import id.kabar.oneserver.ServerBackup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "backup",
    description = {
      "Write both databases, the settings and the templates into one file in backups/.",
      "The services keep running. Requires free space of three times the last backup, and records its time for the alert about overdue backups. Needs no terminal, and exits with 1 if no complete backup was made."
    })
public final class Backup implements Runnable {

  @Spec private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--keep",
      paramLabel = "N",
      description =
          "Keep this many backups of the current databases, and delete their older ones. Default: delete nothing.")
  private @Nullable Integer keep;

  @Override
  public void run() {
    if (keep != null && keep < 1) {
      throw new IllegalArgumentException("--keep must be at least 1.");
    }
    new ServerBackup(SharedOptions.of(command).folder().required()).run(keep);
  }
}
