package id.kabar.oneserver.cli;

import static java.util.stream.Collectors.joining;

import id.kabar.operatorcli.deployment.TargetSetting;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out {@code --help}: commands by group, and a command's own options before shared ones. */
public final class HelpLayout {

  private HelpLayout() {}

  static CommandLine apply(CommandLine root) {
    for (CommandLine command : withDescendants(root).toList()) {
      var sections = new HashMap<>(command.getHelpSectionMap());
      sections.put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpLayout::options);
      sections.put(UsageMessageSpec.SECTION_KEY_DESCRIPTION, HelpLayout::description);
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING, _ -> "");
      sections.put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, _ -> "");
      command.getCommandSpec().usageMessage().sectionMap(sections);
    }
    return root;
  }

  public static Stream<CommandLine> withDescendants(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(HelpLayout::withDescendants));
  }

  public static boolean isShared(OptionSpec option) {
    return option.usageHelp()
        || option.versionHelp()
        || option.scopeType() == CommandLine.ScopeType.INHERIT;
  }

  static boolean isRemote(OptionSpec option) {
    return option.longestName().equals("--context")
        || Stream.of(TargetSetting.values())
            .map(TargetSetting::option)
            .anyMatch(option.longestName()::equals);
  }

  private static String description(Help help) {
    return help.description() + commands(help);
  }

  private static String commands(Help help) {
    CommandLine command = help.commandSpec().commandLine();
    if (command.getParent() != null) {
      return section("Commands", summaries(help, command.getSubcommands().values()));
    }
    return Stream.of(CommandGroup.values())
        .map(group -> section(group.heading(), summaries(help, group.commands(command))))
        .collect(joining());
  }

  private static String summaries(Help help, Collection<CommandLine> commands) {
    Map<String, String> rows = new LinkedHashMap<>();
    commands.forEach(
        command ->
            rows.put(
                "%-13s".formatted(command.getCommandName()),
                command.getCommandSpec().usageMessage().description()[0]));
    return rows.isEmpty() ? "" : help.createTextTable(rows).toString();
  }

  private static String options(Help help) {
    CommandLine command = help.commandSpec().commandLine();
    boolean remote = command.getParent() == null || CommandGroup.OPERATE.contains(command);
    return optionSection(help, "Required options", HelpLayout::isRequired)
        + optionSection(help, "Options", option -> !isRequired(option) && !isShared(option))
        + optionSection(help, "Remote deployment", option -> remote && isRemote(option))
        + optionSection(help, "Global options", option -> isShared(option) && !isRemote(option));
  }

  /** Picocli calls the options of an exclusive group required, even if the group is optional. */
  private static boolean isRequired(OptionSpec option) {
    return option.required() && option.group() == null;
  }

  private static String optionSection(Help help, String heading, Predicate<OptionSpec> belongs) {
    return section(
        heading,
        help.optionListExcludingGroups(
            help.commandSpec().options().stream().filter(belongs).toList()));
  }

  private static String section(String heading, String body) {
    return body.isEmpty() ? "" : "\n" + heading + ":\n" + body;
  }
}
