package id.kabar.cli;

import static java.util.stream.Collectors.joining;

import id.kabar.oneserver.cli.CommandGroup;
import id.kabar.oneserver.cli.HelpLayout;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Renders docs/reference/cli.md from the command definitions. */
final class CliReference {

  static final String REGENERATE =
      "./mvnw test -pl tools/developer-cli -am -Dtest=CliReferenceTest -Dsurefire.failIfNoSpecifiedTests=false -Dkabar.regenerate=true";

  private static final String INTRODUCTION =
      """
      # CLI reference

      <!-- Generated from the code. To update: %s -->

      The command is `./kabar` in a checkout and `bin/kabar` in a release. [Remote CLI](../operations/remote-cli.md) explains how to
      use it with other deployments.

      A time is a duration before now (`2h`), `yesterday`, a date (`2026-12-18`), a local time (`'2026-12-18 21:00'`) or a time with
      an offset (`2026-12-18T21:00:00+07:00`). A local time in the hour that repeats at the end of daylight saving time means its first occurrence.

      Every printed time is valid input. Lists show this machine's local time, and add the offset in a repeated hour. They omit fractions
      of a second, so `--since` with a listed time includes all rows that show this time, and `--until` excludes them.

      Text output shows control characters as escapes, such as `\\n`. `--json` has the original values and times.

      If its output cannot be written, a command finishes its work and then exits with an error. Only `logs -f` and `topic -f` stop early.
      """
          .formatted(REGENERATE);

  /** An option is described only once if this many commands have it with the same description. */
  private static final int COMMON_FROM = 5;

  private CliReference() {}

  static String markdown(CommandLine root) {
    StringBuilder page = new StringBuilder(INTRODUCTION).append("\n## Commands\n");
    for (CommandGroup group : CommandGroup.values()) {
      page.append("\n### " + group.heading() + "\n")
          .append(table("Command", group.commands(root).stream().map(CliReference::summary)));
    }
    CommandSpec kabar = root.getCommandSpec();
    page.append("\n## Global options\n")
        .append(
            table(
                "Option",
                kabar.options().stream()
                    .sorted(Comparator.comparing(OptionSpec::longestName))
                    .map(CliReference::argument)));
    List<CommandSpec> commands =
        Stream.of(CommandGroup.values())
            .flatMap(group -> group.commands(root).stream())
            .flatMap(HelpLayout::withDescendants)
            .map(CommandLine::getCommandSpec)
            .toList();
    List<String> common = commonRows(commands);
    page.append("\n## Common options\n\nEach command below names those that it takes.\n")
        .append(table("Option", common.stream()));
    page.append("\n## Exit codes\n")
        .append(
            table(
                "Code",
                kabar.usageMessage().exitCodeList().entrySet().stream()
                    .map(code -> row(code.getKey(), code.getValue()))));
    commands.forEach(command -> page.append(section(command, common)));
    return page.toString();
  }

  private static List<String> commonRows(List<CommandSpec> commands) {
    List<String> rows =
        commands.stream().flatMap(CliReference::options).map(CliReference::argument).toList();
    return rows.stream()
        .filter(row -> Collections.frequency(rows, row) >= COMMON_FROM)
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<OptionSpec> options(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !HelpLayout.isShared(option))
        .sorted(Comparator.comparing(option -> option.names()[0]));
  }

  private static String summary(CommandLine command) {
    return row(
        "[`%1$s`](#kabar-%1$s)".formatted(command.getCommandName()),
        command.getCommandSpec().usageMessage().description()[0]);
  }

  private static String section(CommandSpec command, List<String> common) {
    Stream<String> ownRows =
        Stream.concat(command.positionalParameters().stream(), options(command))
            .map(CliReference::argument)
            .filter(row -> !common.contains(row));
    String commonNames =
        options(command)
            .filter(option -> common.contains(argument(option)))
            .map(option -> "`" + option.longestName() + "`")
            .collect(joining(", "));
    return (command.parent().parent() == null ? "\n## " : "\n### ")
        + command.qualifiedName()
        + "\n\n"
        + String.join(" ", command.usageMessage().description())
        + "\n"
        + table("Argument", ownRows)
        + (commonNames.isEmpty()
            ? ""
            : "\n[Common options](#common-options): " + commonNames + "\n");
  }

  private static String argument(ArgSpec argument) {
    String syntax =
        argument instanceof OptionSpec option
            ? String.join(", ", option.names())
                + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
            : argument.paramLabel();
    // picocli marks every option of an exclusive group as required, even if the group is optional.
    boolean required = argument.required() && argument.group() == null;
    return row(
        "`" + syntax + "`",
        String.join(" ", argument.description()) + (required ? " Required." : ""));
  }

  private static String table(String heading, Stream<String> rows) {
    String body = rows.collect(joining());
    return body.isEmpty() ? "" : "\n" + row(heading, "Description") + "|---|---|\n" + body;
  }

  private static String row(String name, String description) {
    return "| " + name.replace("|", "\\|") + " | " + description.replace("|", "\\|") + " |\n";
  }
}
