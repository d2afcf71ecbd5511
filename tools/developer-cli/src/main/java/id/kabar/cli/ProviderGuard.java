package id.kabar.cli;

import id.kabar.localstack.command.LocalCli;
import id.kabar.operatorcli.output.Terminal;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;

/** Keeps load tests away from a real email provider. */
record ProviderGuard(LocalCli local) implements IExecutionStrategy {

  /** These start stacks that inherit the environment and send many test emails. */
  private static final Set<String> LOAD_COMMANDS = Set.of("chaos", "soak", "bench", "prove");

  @Override
  public int execute(ParseResult arguments) {
    String command = arguments.asCommandLineList().getLast().getCommandName();
    Optional<String> setting =
        LOAD_COMMANDS.contains(command) ? local.externalProvider() : Optional.empty();
    if (setting.isPresent()) {
      Terminal.error(
          "`kabar %s` sends test emails, but %s selects your own email provider. Remove that setting first.",
          command, setting.get());
      return CommandLine.ExitCode.USAGE;
    }
    return new CommandLine.RunLast().execute(arguments);
  }
}
