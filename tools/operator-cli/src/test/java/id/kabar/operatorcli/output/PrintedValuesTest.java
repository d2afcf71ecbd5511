package id.kabar.operatorcli.output;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Text from customers, operators and servers stays text. */
@ResourceLock(Resources.SYSTEM_OUT)
class PrintedValuesTest {

  private static final String CONTROLS = "[\\p{Cc}\\u202E&&[^\\n]]";

  @BeforeEach
  void suggestOptions() {
    Terminal.suggestCommandsWith(" --data stack");
  }

  @AfterEach
  void suggestNoOptions() {
    Terminal.suggestCommandsWith("");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dead-letters show 7 --full | {"moreHistory":false,"payload":{"data":{"address":"TEXT","TEXT":1}},"headers":[{"name":"TEXT","TEXT":1}]}
          dead-letters list          | {"letters":[{"lastFailedAt":"TIME","state":"TEXT","messageId":"TEXT"}]}
          dead-letters replay 7 --force --reason=r | {"state":"OPEN","detail":"TEXT"}
          notifications status       | {"manual":"PAUSED","manualReason":"TEXT","failures":["TEXT"]}
          outbox status              | {"paused":{"reason":"TEXT"}}
          emails                     | {"emails":[{"at":"TIME","label":"TEXT"}],"rejectedReports":[{"at":"TIME","detail":"TEXT"}]}
          emails ani                 | {"matches":[{"at":"TIME","orderNumber":"TEXT"}]}
          order a@example.com        | {"orders":[{"orderNumber":"TEXT"}],"emails":[{"createdAt":"TIME","to":"TEXT","key":"TEXT"}]}
          order 019b2f04-7d3c-7b1e-9c55-3f0d6a2e8b11 | {"orderNumber":"TEXT","steps":[{"at":"TIME","text":"TEXT"}]}
          rejected                   | {"rejectedReports":{"open":1,"reports":[{"id":1,"attempts":1,"lastAt":"TIME","detail":"TEXT"}]}}
          erase --address=a@example.com --dry-run | {"orders":1,"emails":0,"former":[{"orderNumber":"TEXT"}],"unfinished":[{"kind":"k","key":"TEXT"}]}
          email test --to=a@example.com | {"accepted":true,"answer":"TEXT"}
          """)
  void valueCannotControlTheTerminalOrBeginALineAndIsNotRewritten(String command, String response)
      throws IOException {
    String text = "a\\u001b[2J\\r\\u0007\\u009b\\u202e\\nforged 100%s `./kabar up`";

    CommandRun run = run(command, response, text);

    assertThat(run.errors()).isEmpty();
    assertThat(run.output())
        .contains("a\\u001B[2J\\r\\u0007\\u009B\\u202E\\nforged 100%s `./kabar up`")
        .doesNotContainPattern(CONTROLS)
        .doesNotContain("\nforged", "--data");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          email preview                  | {"subject":"TEXT","text":"TEXT"}
          email test --to=a@example.com  | {"accepted":false,"answer":"TEXT"}
          doctor                         | {"service":"order-service","checks":[{"findings":[{"message":"TEXT","fix":"TEXT"}]}]}
          order 7                        | {"rejectedReports":[{"id":1,"attempts":1,"lastAt":"TIME","detail":"TEXT"}]}
          emails                         | {"emails":[{"at":"TEXT"}]}
          """)
  void longerTextsAndErrorsAreEscapedToo(String command, String response) throws IOException {
    CommandRun run = run(command, response, "a\\u001b[2J\\r\\u0007\\u009b");

    assertThat(run.output() + run.errors())
        .contains("a\\u001B[2J\\r\\u0007\\u009B")
        .doesNotContainPattern(CONTROLS);
  }

  @Test
  void errorPageOfAProxyStaysOnOneLine() throws IOException {
    assertThat(run("notifications status", FakeDeployment.PROXY_PAGE, "").errors())
        .contains("HTTP 502: <h1>Bad\\u001B[2J Gateway</h1> ./kabar down");
  }

  @Test
  void rejectedArgumentIsEscaped() throws IOException {
    CommandRun run = run("dead-letters show a\u001b[2J", "{}", "");

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains("a\\u001B[2J").doesNotContainPattern(CONTROLS);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          notifications status --json | {"manualReason":"TEXT"}
          doctor --json               | {"service":"order-service","checks":[{"findings":[{"message":"TEXT"}]}]}
          """)
  void jsonIsNeverRewritten(String command, String response) throws IOException {
    assertThat(run(command, response, "ran `./kabar up`").output())
        .contains("\"ran `./kabar up`\"");
  }

  @Test
  void onlyTheSuggestedCommandOfAMessageGetsTheOptions() throws IOException {
    assertThat(run("notifications status", "{\"refused\": 1}", "").output())
        .contains("`./kabar --data stack emails --refused`");
    assertThat(
            run("email test --to=a@example.com", "{\"answer\":\"TEXT\"}", "../kabar is").errors())
        .contains("../kabar is");
  }

  private static CommandRun run(String command, String response, String text) throws IOException {
    try (var deployment =
        new FakeDeployment(
            response.replace("TIME", "2026-12-01T00:00:00Z").replace("TEXT", text))) {
      return deployment.kabar(command.split(" ", -1));
    }
  }
}
