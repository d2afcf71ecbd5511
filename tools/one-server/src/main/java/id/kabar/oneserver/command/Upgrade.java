package id.kabar.oneserver.command;

import id.kabar.oneserver.Release;
import id.kabar.oneserver.ServerUpgrade;
import id.kabar.operatorcli.output.Terminal;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
    name = "upgrade",
    description = {
      "Move a server folder to the release of this command.",
      "Checks your settings, backs up, pulls the base images if it can, builds the images, replaces Kabar's own files and restarts the services. Keeps your settings. Can be repeated after a failure."
    })
public final class Upgrade implements Runnable {

  @Spec private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--no-pull",
      description = "Use the base images on this machine, as on a server without a registry.")
  private boolean noPull;

  @Override
  public void run() {
    Release release = Release.running();
    String back =
        new ServerUpgrade(SharedOptions.of(command).folder().required(), !noPull).to(release);
    Terminal.good("Kabar %s is running. Check it with `./kabar doctor`.", release.version());
    Terminal.info("Let the scheduled backup run %s from now on.", release.command());
    Terminal.info("To go back, which also undoes everything since the backup: %s", back);
  }
}
