package id.kabar.oneserver.cli;

import id.kabar.oneserver.ServerFolder;
import id.kabar.oneserver.command.SharedOptions;
import id.kabar.operatorcli.output.Terminal;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParseResult;

/**
 * Keeps test commands away from server folders, and local commands away from remote deployments.
 */
final class TargetGuard implements IExecutionStrategy {

  private final SharedOptions options;
  private final IExecutionStrategy next;

  TargetGuard(SharedOptions options, IExecutionStrategy next) {
    this.options = options;
    this.next = next;
  }

  @Override
  public int execute(ParseResult arguments) {
    Integer helpExitCode = CommandLine.executeHelpRequest(arguments);
    if (helpExitCode != null) {
      return helpExitCode;
    }
    CommandLine command = arguments.asCommandLineList().getLast();
    Optional<String> rejection = serverFolder(command).or(() -> remoteTarget(command));
    if (rejection.isPresent()) {
      Terminal.error(rejection.get());
      return CommandLine.ExitCode.USAGE;
    }
    return next.execute(arguments);
  }

  private Optional<String> serverFolder(CommandLine command) {
    if (options.folder().named().isPresent()
        && options.target().selectedBy(options.environment()).isPresent()) {
      return Optional.of(
          "--folder selects a deployment on this machine, but %1$s selects a remote one. Remove one of them."
              .formatted(options.target().selectedBy(options.environment()).orElseThrow()));
    }
    if (command.getParent() == null
        || CommandGroup.OPERATE.contains(command)
        || CommandGroup.SERVER.contains(command)
        || command.getCommandSpec().qualifiedName().equals("kabar status")) {
      return Optional.empty();
    }
    return options
        .folder()
        .named()
        .or(() -> options.folder().selected().map(ServerFolder::path))
        .map(
            folder ->
                "`%s` is for demos and tests, and does not act on the server folder %s. Use `docker compose` there to start, stop or read logs, and `./kabar email test --to ADDRESS` to send a test email."
                    .formatted(command.getCommandSpec().qualifiedName(), folder));
  }

  private Optional<String> remoteTarget(CommandLine command) {
    boolean explicitlyLocal =
        command.getParseResult().hasMatchedOption("--on") && !options.target().isExplicit();
    if (command.getParent() == null || CommandGroup.OPERATE.contains(command) || explicitlyLocal) {
      return Optional.empty();
    }
    return options
        .target()
        .selectedBy(options.environment())
        .map(
            selector ->
                "`%1$s` works only on this machine, but %2$s selects a remote deployment. Remove %2$s, or check that deployment with `./kabar doctor`."
                    .formatted(command.getCommandSpec().qualifiedName(), selector));
  }
}
