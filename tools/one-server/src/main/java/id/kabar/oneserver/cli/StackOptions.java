package id.kabar.oneserver.cli;

import static java.util.stream.Collectors.joining;

import id.kabar.serviceclient.Programs;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/**
 * The typed options that select a local stack or a server folder. Suggested commands must repeat
 * them.
 */
final class StackOptions {

  private static final List<String> NAMES = List.of("--data", "--folder", "--port-offset");

  private StackOptions() {}

  /** As shell text, with a space before each option. */
  static String typedIn(ParseResult arguments) {
    return arguments.asCommandLineList().stream()
        .map(CommandLine::getParseResult)
        .flatMap(command -> command.matchedOptions().stream())
        .filter(option -> NAMES.contains(option.longestName()))
        .map(
            option ->
                " "
                    + option.longestName()
                    + " "
                    + Programs.quoted(String.valueOf(option.<Object>getValue())))
        .distinct()
        .collect(joining());
  }
}
