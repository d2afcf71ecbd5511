package id.kabar.oneserver.cli;

import id.kabar.oneserver.command.Backup;
import id.kabar.oneserver.command.Init;
import id.kabar.oneserver.command.Restore;
import id.kabar.oneserver.command.SharedOptions;
import id.kabar.oneserver.command.Upgrade;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** The server commands alone. The script {@code kabar} starts them here, without the test tools. */
public final class ServerCli {

  public static final List<Class<?>> COMMANDS =
      List.of(Init.class, Backup.class, Restore.class, Upgrade.class);

  @Mixin(name = SharedOptions.NAME)
  SharedOptions options;

  private ServerCli(Map<String, String> environment) {
    options = new SharedOptions(environment);
  }

  public static void main(String[] args) {
    System.exit(EntryPoint.run(commandLine(System.getenv()), args));
  }

  static CommandLine commandLine(Map<String, String> environment) {
    return EntryPoint.compose(
        new ServerCli(environment), List.of(COMMANDS), new CommandLine.RunLast());
  }
}
