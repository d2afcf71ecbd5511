package id.kabar.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.oneserver.cli.HelpLayout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Keeps the help complete, and docs/reference/cli.md equal to it. */
class CliReferenceTest {

  private static final Path PAGE = Path.of("../../docs/reference/cli.md");

  private final CommandLine kabar = Kabar.commandLine(Map.of());

  @Test
  void referenceIsCurrent() throws IOException {
    String markdown = CliReference.markdown(kabar);
    if (Boolean.getBoolean("kabar.regenerate")) {
      Files.writeString(PAGE, markdown);
    }

    assertThat(PAGE)
        .as("regenerate it with " + CliReference.REGENERATE)
        .usingCharset(UTF_8)
        .hasContent(markdown);
  }

  @Test
  void helpListsEveryCommandInAGroup() {
    String help = kabar.getUsageMessage(CommandLine.Help.Ansi.OFF);

    assertThat(help)
        .containsSubsequence(
            "Run on",
            "  up ",
            "Operate",
            "  doctor ",
            "Inject faults",
            "  kill ",
            "Measure",
            "  bench ");
    assertThat(kabar.getSubcommands().values())
        .allSatisfy(command -> assertThat(help).contains("\n  " + command.getCommandName() + " "));
  }

  @Test
  void everySummaryIsOneCompleteSentence() {
    assertThat(
            HelpLayout.withDescendants(kabar)
                .map(command -> command.getCommandSpec().usageMessage().description()[0]))
        .allMatch(summary -> summary.matches("[A-Z].*\\.") && !summary.contains(". "));
  }
}
