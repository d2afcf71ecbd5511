package id.kabar.operatorcli;

import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.output.Escapes;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.ServerFailed;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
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
    IParameterExceptionHandler usage = kabar.getParameterExceptionHandler();
    return kabar
        .setParameterExceptionHandler((problem, typed) -> explain(problem, typed, usage))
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

  /** picocli's own handler would print an argument's control characters. */
  private static int explain(
      ParameterException problem, String[] typed, IParameterExceptionHandler usage)
      throws Exception {
    if (Stream.of(typed).allMatch(word -> word.equals(Escapes.line(word)))) {
      return usage.handleParseException(problem, typed);
    }
    Terminal.error("%s", problem.getMessage());
    return CommandLine.ExitCode.USAGE;
  }

  // Errors that a user can fix get one line. Any other is a bug and keeps its stack trace.
  private static int explain(Exception problem) {
    return switch (problem) {
      case NotRunning _ -> report(problem, NotRunning.EXIT_CODE);
      case IllegalArgumentException _ -> report(problem, CommandLine.ExitCode.USAGE);
      case ServerFailed _ -> report(problem, CommandLine.ExitCode.SOFTWARE);
      default -> {
        var trace = new StringWriter();
        problem.printStackTrace(new PrintWriter(trace));
        Terminal.note("%s", Terminal.lines(trace.toString().stripTrailing()));
        yield CommandLine.ExitCode.SOFTWARE;
      }
    };
  }

  private static int report(Exception problem, int code) {
    Terminal.error(String.valueOf(problem.getMessage()));
    return code;
  }
}
