package id.kabar.systemtests;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import id.kabar.systemtests.Script.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** What the README shows is what happens. */
class ReadmeIT {

  /** Its shell commands, but for those after a comment that says why they are only shown. */
  private static final Pattern COMMANDS =
      Pattern.compile("(?ms)^(?!<!-- not executed)[^\n]*\n\n?```sh\n(.+?)^```$");

  private static final Pattern PORT = Pattern.compile("localhost:(\\d{2,5})");

  /** In one shell, on a stack of its own, beside whatever else runs on this machine. */
  @Test
  void itsCommandsRunInTheirOrder() throws IOException, InterruptedException {
    String commands =
        COMMANDS
            .matcher(Files.readString(Script.CHECKOUT.resolve("README.md")))
            .results()
            .map(block -> block.group(1))
            .collect(joining());
    assertThat(commands).contains("./kabar up -d").doesNotContain("docker", "mvnw");
    assertThat(PORT.matcher(commands).results().map(MatchResult::group))
        .as("ports that the README's commands need, and somebody else has: stop that first")
        .allMatch(port -> Ports.isFree(Integer.parseInt(port.replaceAll("\\D", ""))));
    Map<String, String> environment =
        Map.of("KABAR_DATA", Path.of("target", "readme-stack").toAbsolutePath().toString());
    try {
      Run run = Script.run(environment, List.of("sh", "-c", "set -eu\n" + commands));

      System.out.println(run.output());
      assertThat(run.code()).as(run.output()).isZero();
    } finally {
      Script.run(environment, List.of("./kabar", "down", "--wipe"));
    }
  }
}
