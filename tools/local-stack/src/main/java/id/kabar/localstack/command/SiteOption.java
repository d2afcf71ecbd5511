package id.kabar.localstack.command;

import id.kabar.localstack.command.Site.Platform;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Which of the running Kabars a command is about. */
class SiteOption {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Option(
      names = "--on",
      paramLabel = "local|compose|kind",
      description = "Where Kabar runs; may be left out where only one does.")
  private @Nullable Platform platform;

  final Site site() {
    return Site.find(((Kabar) command.root().userObject()).stack(), platform);
  }
}
