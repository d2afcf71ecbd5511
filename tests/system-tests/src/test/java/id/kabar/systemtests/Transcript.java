package id.kabar.systemtests;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs a page's {@code sh} blocks, and requires each line of the {@code text} block after them in
 * their output. An ellipsis stands for any text, and a number for any number unless it is a status.
 */
final class Transcript {

  private static final Pattern STEP = Pattern.compile("```sh\n([^`]+)```\n\n```text\n([^`]+)```");
  private static final Pattern FUNCTION = Pattern.compile("(?ms)^\\w+\\(\\) \\{.*?\\s}$");
  private static final Pattern QUERY = Pattern.compile("(?m)^\\./kabar (logs|psql|topic) .*");

  private final String page;
  private final Map<String, String> environment;
  private final Path variables;

  Transcript(Path page, Map<String, String> environment, Path folder) throws IOException {
    this.page = Files.readString(page);
    this.environment = environment;
    this.variables = Files.createFile(folder.resolve("variables"));
    assertThat(STEP.matcher(this.page).results().map(step -> step.group(1)).collect(joining()))
        .as("the commands whose output the page shows")
        .isNotEmpty()
        .isEqualTo(ShellBlocks.of(page));
  }

  /** A block's queries come last, and are repeated until the background work is done. */
  void follow() throws IOException, InterruptedException {
    for (MatchResult step : STEP.matcher(page).results().toList()) {
      Run actions = run(QUERY.matcher(step.group(1)).replaceAll(""));
      assertThat(actions.code()).as(actions.output()).isZero();
      Kabar.patiently(step.group(1))
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(
              () ->
                  assertShows(
                      actions.output() + run(all(QUERY, step.group(1))).output(), step.group(2)));
    }
  }

  private Run run(String commands) throws IOException, InterruptedException {
    String script =
        "set -aeu; . \"$1\"\n%s\n%s\nexport -p >\"$1\"".formatted(all(FUNCTION, page), commands);
    return Script.run(environment, List.of("sh", "-c", script, "sh", variables.toString()));
  }

  private static String all(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).collect(joining("\n"));
  }

  static void assertShows(String output, String shown) {
    for (String line : shown.lines().toList()) {
      assertThat(normalized(output))
          .containsPattern(
              Stream.of(normalized(line).split("…"))
                  .map(part -> Pattern.quote(part.strip()))
                  .collect(joining(".*")));
    }
  }

  /** Also drops the bars between columns, which the built-in SQL prompt does not print. */
  private static String normalized(String text) {
    return text.replaceAll("(?<!HTTP |status |\\d)\\d+", "0").replaceAll("[ |]+", " ");
  }
}
