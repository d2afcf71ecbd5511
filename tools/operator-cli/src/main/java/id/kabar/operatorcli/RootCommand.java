package id.kabar.operatorcli;

import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.ServerFailed;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/** What all commands have in common: help options, argument types and exit codes. */
@Command(
    name = "kabar",
    description = "Run, operate and test Kabar.",
    abbreviateSynopsis = true,
    parameterListHeading = "%nArguments:%n",
    synopsisSubcommandLabel = "COMMAND",
    usageHelpAutoWidth = true,
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:Success.",
      "1:The command or a check failed.",
      "2:Invalid usage.",
      "3:Kabar is not running or, for status, not completely."
    })
public final class RootCommand {

  private RootCommand() {}

  /**
   * A parser that reports a failure as one line and an exit code.
   *
   * @param root has the global options, and is the parent of all commands
   * @param parts the command classes of each module
   */
  public static CommandLine compose(Object root, String version, List<List<Class<?>>> parts) {
    CommandLine kabar = new CommandLine(root).addMixin("root", new RootCommand());
    parts.stream().flatMap(List::stream).forEach(kabar::addSubcommand);
    // The scope comes last: setting it copies the other attributes to all commands.
    kabar
        .getCommandSpec()
        .version(version)
        .mixinStandardHelpOptions(true)
        .scopeType(ScopeType.INHERIT);
    return kabar
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Instant.class, new PointInTime(Clock.system(ZoneId.systemDefault())))
        .registerConverter(UUID.class, RootCommand::id)
        .setExecutionExceptionHandler((problem, _, _) -> explain(problem));
  }

  private static UUID id(String typed) {
    try {
      return UUID.fromString(typed);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(
          "'%s' is not a UUID, such as 019b2f04-7d3c-7b1e-9c55-3f0d6a2e8b11".formatted(typed));
    }
  }

  // Errors that a user can fix get one line. Any other is a bug and keeps its stack trace.
  private static int explain(Exception problem) throws Exception {
    int code =
        switch (problem) {
          case NotRunning _ -> NotRunning.EXIT_CODE;
          case IllegalArgumentException _ -> CommandLine.ExitCode.USAGE;
          case ServerFailed _ -> CommandLine.ExitCode.SOFTWARE;
          default -> throw problem;
        };
    Terminal.error("%s", problem.getMessage());
    return code;
  }
}
