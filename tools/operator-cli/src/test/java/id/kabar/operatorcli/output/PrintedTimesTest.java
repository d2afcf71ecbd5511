package id.kabar.operatorcli.output;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The POM runs these tests in Europe/Berlin. */
@ResourceLock(Resources.SYSTEM_OUT)
class PrintedTimesTest {

  @ParameterizedTest
  @CsvSource({
    "2026-11-30T12:00:00.999999Z, 2026-11-30 13:00:00,       2026-11-30T12:00:00Z",
    "2026-07-01T23:30:00Z,        2026-07-02 01:30:00,       2026-07-01T23:30:00Z",
    "2026-10-25T00:30:00Z,        2026-10-25 02:30:00+02:00, 2026-10-25T00:30:00Z",
    "2026-10-25T01:30:00Z,        2026-10-25 02:30:00+01:00, 2026-10-25T01:30:00Z",
    "2026-10-25T02:00:00Z,        2026-10-25 03:00:00,       2026-10-25T02:00:00Z"
  })
  void everyTableShowsALocalTimeThatSelectsItsRow(String stored, String shown, String selected)
      throws IOException {
    String response =
        """
        {"letters": [{"lastFailedAt": "TIME"}], "emails": [{"at": "TIME"}], "events": [{"parkedAt": "TIME"}],
         "matched": 1}
        """;
    try (var deployment = new FakeDeployment(response.replace("TIME", stored))) {
      assertThat(deployment.kabar("dead-letters", "list").output()).contains(shown + "  ");
      assertThat(deployment.kabar("emails").output()).contains(shown + "  ");
      assertThat(deployment.kabar("notifications", "waiting").output()).contains(shown + "\n");
      assertThat(deployment.kabar("outbox", "parked").output()).contains(shown + "\n");

      deployment.kabar("dead-letters", "discard", "--dry-run", "--since", shown, "--until", shown);

      assertThat(deployment.requests().getLast())
          .contains("\"since\":\"" + selected + "\"", "\"until\":\"" + selected + "\"");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          dead-letters show 7                       | {"firstFailedAt":"TIME","moreHistory":false}
          dead-letters list                         | {"letters":[{"lastFailedAt":"TIME","rowAt":"TIME"}]}
          dead-letters discard --all --dry-run      | {"counted":{"until":"TIME"}}
          notifications status                      | {"since":"TIME"}
          notifications discard --kind=a --dry-run  | {"matched":1,"pendingDeadLetters":0,"oldest":"TIME","newest":"TIME"}
          outbox status                             | {"kafkaOutage":{"since":"TIME"}}
          reconcile                                 | {"balance":{"from":"TIME","to":"TIME"},"coveredFrom":"TIME","lastRunAt":"TIME"}
          reconcile                                 | {"balance":{},"gap":{"from":"TIME","to":"TIME"},"ledger":{"lastRewindAt":"TIME"}}
          reconcile                                 | {"balance":{},"shopOutbox":{"unchecked":{"from":"TIME","to":"TIME"}}}
          erase --address=a@example.com --all       | {"orders":1,"orderIds":[],"addresses":[],"keptInTopicsUntil":{"order.paid":"TIME"}}
          """)
  void sentencesAndDetailsShowTheExactLocalTimeAsOneWord(String command, String response)
      throws IOException {
    String stored = "2026-10-25T01:30:00.123456Z";
    String shown = "2026-10-25T02:30:00.123456+01:00";
    try (var deployment = new FakeDeployment(response.replace("TIME", stored))) {
      CommandRun run = deployment.kabar(command.split(" ", -1));
      deployment.kabar("dead-letters", "discard", "--dry-run", "--until", shown);

      assertThat(run.output() + run.errors()).contains(shown).doesNotContain("T01:30");
      assertThat(deployment.requests().getLast()).contains(stored);
    }
  }

  @Test
  void keyThatLooksLikeATimeIsUnchanged() throws IOException {
    String key = "2026-11-30T12:00:00.5Z";
    try (var deployment = new FakeDeployment("{\"emails\": [{\"key\": \"" + key + "\"}]}")) {
      assertThat(deployment.kabar("notifications", "waiting").output()).contains(key);
    }
  }
}
