package id.kabar.oneserver.command;

import id.kabar.oneserver.Release;
import id.kabar.oneserver.RestoreCheck;
import id.kabar.oneserver.ServerBackup;
import id.kabar.oneserver.ServerRestore;
import id.kabar.operatorcli.orders.RestoreRecovery;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Programs;
import java.io.Console;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    name = "restore",
    description = {
      "Restore a backup into a server folder, or set up a server from it in an empty folder.",
      "Verifies the file and the settings, saves the current state, restores both databases, and starts the release of this command with sending paused. Then waits for recovery, asks what the shop's table cannot answer, resumes sending, and backs up. Can be repeated after a failure."
    })
public final class Restore implements Callable<Integer> {

  @Spec private CommandSpec command = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "A file that `kabar backup` wrote.")
  private Path file = Path.of("");

  @Option(
      names = "--yes",
      description =
          "Ask nothing. If the restore leaves an unchecked period, sending stays paused until --continue.")
  private boolean confirmed;

  @Option(
      names = "--no-save",
      description = "Do not save the current state first, because a database is damaged.")
  private boolean noSave;

  @Option(
      names = "--shop-restored",
      description =
          "The shop's database has gone back too, so its outbox may lack reports that were mailed.")
  private boolean shopRestored;

  @Option(
      names = "--check",
      description =
          "Only test the file: restore it into temporary databases without a network, and delete them.")
  private boolean check;

  @Option(
      names = "--pause",
      description = "Leave sending paused, also with --yes, until --continue.")
  private boolean pause;

  @Option(names = "--continue", description = "Finish an interrupted or paused restore of FILE.")
  private boolean continued;

  @Option(
      names = "--nothing-repeated",
      description =
          "With --yes: the shop has repeated no report, as after a move, so do not declare the restore again before sending resumes.")
  private boolean nothingRepeated;

  @Override
  public Integer call() {
    if (check) {
      Terminal.good("%s", new RestoreCheck(file, Release.running()).run());
      return 0;
    }
    // Never a server folder further up, whose data the user may not mean to replace.
    Path folder = SharedOptions.of(command).folder().named().orElse(Path.of(""));
    var restore = new ServerRestore(file, folder, Release.running());
    if (continued) {
      shopRestored |= restore.continuePaused();
      return recover(restore);
    }
    DockerInstallation.warn(System.getenv());
    restore.rejectRunningOriginal();
    Terminal.caution("%s", restore.plan());
    if (!confirmed && !ask("Type yes to continue: ").equals("yes")) {
      Terminal.error("Nothing was changed.");
      return 1;
    }
    restore.run(!noSave, shopRestored, () -> announce(restore));
    return recover(restore);
  }

  /** Printed before the start, so that the owner has it even if that fails. */
  private static void announce(ServerRestore restore) {
    DockerInstallation.warnWithoutHostNetwork(restore.folder());
    Terminal.good("Restored the backup of %s.", restore.backedUpAt());
    Terminal.info("Nothing is sent yet. If this command ends early, repeat it with --continue.");
  }

  private int recover(ServerRestore restore) {
    RestoreRecovery recovery = restore.recovery(shopRestored);
    boolean recovered = recovery.await();
    boolean forced = confirmed && continued;
    boolean held = pause || (recovered && confirmed && !forced && recovery.hadUncheckedPeriod());
    Runnable backUp = () -> new ServerBackup(restore.folder()).run(null);
    if (recovered && held) {
      recovery.printFirstSteps();
    } else if (!held && confirmed && (recovered || forced)) {
      if (recovery.finishWithoutAsking(nothingRepeated, backUp)) {
        restore.end();
        return recovered ? 0 : 1;
      }
    } else if (!held && recovered && recovery.finish(Restore::ask, backUp)) {
      restore.end();
      return 0;
    }
    Terminal.caution(
        "The pause stays. To finish, run `./kabar restore %s %s--continue%s`.",
        Programs.quoted(file.toString()),
        confirmed ? "--yes " : "",
        nothingRepeated ? " --nothing-repeated" : "");
    if (!recovered) {
      Terminal.caution(
          "If the shop's database is gone, first remove ORDERS_SHOP_OUTBOX_URL from the settings. With --yes --continue, sending resumes even if recovery has not finished, unless rows of a readable table are unread.");
    }
    if (confirmed && !nothingRepeated) {
      Terminal.caution("If the shop has repeated no report, add --nothing-repeated.");
    }
    return recovered && held ? 0 : 1;
  }

  private static String ask(String prompt) {
    Console console =
        Optional.ofNullable(System.console())
            .filter(Console::isTerminal)
            .orElseThrow(
                () ->
                    new IllegalArgumentException("There is no terminal to confirm on. Add --yes."));
    return String.valueOf(console.readLine("%s", prompt)).strip().toLowerCase(Locale.ROOT);
  }
}
