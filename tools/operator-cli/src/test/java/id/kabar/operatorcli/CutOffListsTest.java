package id.kabar.operatorcli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ResourceLock(Resources.SYSTEM_OUT)
class CutOffListsTest {

  private static final String ENTRY =
      """
      {'id': 1, 'eventId': 'e', 'orderId': 'o', 'kind': 'note', 'reference': 'R', 'attempts': 1,
       'at': '2026-12-01T00:00:00Z', 'createdAt': '2026-12-01T00:00:00Z', 'lastAt': '2026-12-01T00:00:00Z', 'detail': 'd'}
      """;

  /** In the response, # stands for a list. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          order a@example.com  | {'emails': #, 'moreEmails': %s}                        | latest requested emails
          order a@example.com  | {'otherRejectedReports': #, 'moreRejectedReports': %s} | latest rejected reports
          order R              | {'emails': #, 'moreEmails': %s}                        | latest requested emails
          order R              | {'rejectedReports': #, 'moreRejectedReports': %s}      | latest rejected reports
          emails ani           | {'rejectedReports': #, 'moreRejectedReports': %s}      | latest rejected reports
          emails ani           | {'otherDomains': #, 'moreOtherDomains': %s}            | more matches at other domains
          dead-letters show 1  | {'history': #, 'moreHistory': %s}                      | latest actions
          notifications status | {'gate': 'OPEN', 'orders': #, 'moreOrders': %s}        | latest commands
          """)
  void serviceDecidesWhetherAListIsCutOff(String command, String response, String notice)
      throws IOException {
    assertThat(run(command, response.formatted(true), 2)).contains(notice);
    assertThat(run(command, response.formatted(false), 200)).doesNotContain(notice);
  }

  @Test
  void headerSaysWhetherTheReplaysAreCutOff() throws IOException {
    try (var relay = new FakeDeployment("[{\"id\": 1}]")) {
      relay.setHeader("Kabar-More", "true");
      assertThat(relay.kabar("outbox", "replays").errors()).contains("latest replays");
      relay.setHeader("Kabar-More", "false");
      assertThat(relay.kabar("outbox", "replays").errors()).doesNotContain("latest replays");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          notifications waiting               | {'emails': #, 'pending': {'emails': 7, 'deadLetters': 2}} | waiting emails
          dead-letters replay --all --dry-run | {'dryRun': true, 'refused': #, 'refusals': {'A': 1, 'B': 4}} | skipped dead letters
          reconcile | {'balance': {'missing': 5, 'deadLetters': 0}, 'missingEvents': #, 'coveredFrom': '', 'ledger': {'verified': true}} | missing events
          """)
  void listWithAKnownTotalSaysHowManyItShows(String command, String response, String entries)
      throws IOException {
    assertThat(run(command, response, 3)).contains("Only 3 of 5 " + entries);
    assertThat(run(command, response, 5)).doesNotContain(" of 5 ");
  }

  @ParameterizedTest
  @CsvSource({"dead-letters jobs, next", "outbox parked, after"})
  void pageWithACursorSaysThatThereMayBeMore(String command, String cursor) throws IOException {
    assertThat(run(command, "{'rows': #, '" + cursor + "': 7}", 1)).contains("There may be more");
    assertThat(run(command, "{'rows': #, '" + cursor + "': null}", 1))
        .doesNotContain("There may be more");
  }

  @ParameterizedTest
  @CsvSource({"order a@example.com", "order a@example.com --json"})
  void ordersOfAnAddressLeadToTheExport(String command) throws IOException {
    assertThat(run(command, "{'orders': #, 'moreOrders': true}", 1)).contains("kabar export");
    assertThat(run(command, "{'orders': #, 'moreOrders': false}", 20)).doesNotContain("export");
  }

  @Test
  void suggestionsSayThatThereAreMore() throws IOException {
    assertThat(run("order ani", "{'matches': #, 'more': true}", 1)).contains("more matches");
  }

  private static String run(String command, String response, int entries) throws IOException {
    String json = response.replace("#", Collections.nCopies(entries, ENTRY).toString());
    try (var service = new FakeDeployment(json.replace('\'', '"'))) {
      CommandRun run = service.kabar(command.split(" "));
      return run.output() + run.errors();
    }
  }
}
