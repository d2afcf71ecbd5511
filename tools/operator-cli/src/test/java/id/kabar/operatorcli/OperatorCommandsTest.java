package id.kabar.operatorcli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** The requests that operator commands send, and how they print the responses. */
@ResourceLock(Resources.SYSTEM_OUT)
class OperatorCommandsTest {

  private static final String ID = "019b2f04-7d3c-7b1e-9c55-3f0d6a2e8b11";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          notifications status                   | GET /provider
          notifications pause --reason=moving    | POST /provider/pause {"reason":"moving"}
          notifications resume --reason=moved    | POST /provider/resume {"reason":"moved"}
          notifications force --reason=moved     | POST /provider/force {"reason":"moved"}
          order ID                               | GET /orders/ID
          order ID --full                        | GET /orders/ID?full=true
          order ani@example.com                  | GET /orders?customer=ani%40example.com&key=ani%40example.com, then GET /search?q=ani%40example.com
          order ID --resend --reason=mistyped --to=ani@neu.example | POST /orders/ID/emails {"reason":"mistyped","to":"ani@neu.example"}
          dead-letters list --state=open --order=o-1     | GET /dead-letters?limit=50&orderId=o-1&state=OPEN
          dead-letters replay 7 9 --dry-run --rate=5     | POST /dead-letters/replay {"dryRun":true,"force":false,"ids":[7,9],"perSecond":5}
          dead-letters replay 7 --force --dry-run        | POST /dead-letters/replay {"dryRun":true,"force":true,"ids":[7]}
          dead-letters replay --all --force --reason=moved | POST /dead-letters/replay {"dryRun":false,"force":true,"reason":"moved"}
          dead-letters replay --kind=low-stock           | POST /dead-letters/replay {"dryRun":false,"force":false,"kind":"low-stock"}
          dead-letters arrived 7 9 --reason=logged       | POST /dead-letters/arrived {"dryRun":false,"ids":[7,9],"reason":"logged"}
          dead-letters arrived --copies          | POST /dead-letters/arrived {"copies":true,"dryRun":false}
          dead-letters list --copies=false       | GET /dead-letters?copies=false&limit=50
          dead-letters cancel 3                  | POST /dead-letters/jobs/3/cancel {}
          outbox pause --reason=moving           | POST /outbox/pause {"reason":"moving"}
          outbox retry --type=OrderPaid --all    | POST /outbox/parked/retry {"all":true,"dryRun":false,"eventType":"OrderPaid"}
          """)
  void sendsTheOptionsAsARequest(String words, String request) throws IOException {
    try (var deployment = new FakeDeployment("{}")) {
      assertThat(deployment.kabar(words.replace("ID", ID).split(" +", -1)).code()).isZero();

      assertThat(deployment.requests())
          .containsExactly(request.replace("ID", ID).split(", then ", -1));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "notifications pause, --reason",
    "notifications resume, --reason",
    "notifications force, --reason",
    "order ID --resend, --reason",
    "order ID --to ani@neu.example, --resend",
    "dead-letters replay, Select dead letters",
    "dead-letters replay --force --reason moved, Select dead letters",
    "dead-letters replay --all --force, --reason",
    "dead-letters arrived, Select dead letters",
    "dead-letters arrived --copies=false, Select dead letters",
    "dead-letters discard --all, --reason"
  })
  void rejectsIncompleteCommandsWithoutARequest(String words, String missing) throws IOException {
    try (var deployment = new FakeDeployment("{}")) {
      CommandRun run = deployment.kabar(words.split(" ", -1));

      assertThat(run.code()).isEqualTo(CommandLine.ExitCode.USAGE);
      assertThat(run.errors()).contains(missing);
      assertThat(deployment.requests()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          {"gate":"OPEN","manual":"AUTOMATIC"} | Sending is active.
          {"gate":"OPEN","manual":"AUTOMATIC","failures":[]} | Sending is active.
          {"gate":"OPEN","manual":"AUTOMATIC","orderServiceFailure":"401"} | The provider is available, but emails may wait for order-service. Doctor shows whether all of them do. The latest request failed: 401
          {"gate":"OPEN","manual":"AUTOMATIC","failures":["It fails: {gate} 5%","So does this"]} | Sending is not suspended, but these failures persist: / It fails: {gate} 5% / So does this
          {"gate":"SHUT","manual":"PAUSED","manualBy":"dewi","manualReason":"a move","failures":["It fails"]} | Sending is paused by dewi: a move / It fails
          {"gate":"OPEN","verifyingLedger":true,"failures":["It fails"]} | Sending is suspended until the ledger is verified. / It fails
          {"gate":"OPEN","manual":"FORCED","verifyingLedger":true} | Sending is suspended until the ledger is verified, which requires Kafka.
          {"gate":"SHUT","manual":"PAUSED","manualBy":"dewi","manualReason":"they\u202Emove"} | Sending is paused by dewi: they\\u202Emove
          {"gate":"OPEN","manual":"FORCED","manualBy":"dewi","manualReason":"it works"} | Sending is forced by dewi: it works
          {"gate":"SHUT","manual":"AUTOMATIC","reason":"OUTAGE","since":"2026-11-30T12:00:00Z"} | Sending is suspended since 2026-11-30T13:00:00+01:00: the provider is unavailable.
          {"gate":"PROBE","manual":"AUTOMATIC","reason":"OUTAGE","since":"2026-11-30T12:00:00Z"} | Sending is suspended since 2026-11-30T13:00:00+01:00: probing the provider with one email.
          {"gate":"SHUT","manual":"AUTOMATIC","reason":"THROTTLED","since":"2026-11-30T12:00:00Z","throttledMillis":4100} | Sending is suspended since 2026-11-30T13:00:00+01:00: the provider's rate quota is exceeded; the next call is in 4 s.
          {"gate":"SHUT","manual":"AUTOMATIC","reason":"OUTAGE","givingUp":true,"since":"2026-11-30T12:00:00Z"} | The provider has been unavailable since 2026-11-30T13:00:00+01:00, longer than notification.outage.dead-letter-after. Waiting emails become dead letters and are sent automatically when it recovers.
          {"gate":"SHUT","manual":"AUTOMATIC","reason":"REFUSED","since":"2026-11-30T12:00:00Z","refusal":"credentials refused with 401; check email.http.credentials"} | Sending is suspended since 2026-11-30T13:00:00+01:00: credentials refused with 401; check email.http.credentials. Sending resumes automatically once this is fixed.
          {"gate":"OPEN","waiting":3,"pending":{"emails":3,"oldestMillis":4200}} | Sending is active. / Waiting emails: 3; the oldest has waited 4 s.
          {"gate":"OPEN","waiting":0,"oldestMillis":0,"pending":{"emails":5,"oldestMillis":93000}} | Sending is active. / Waiting emails: 5; the oldest has waited 93 s.
          """)
  void whetherEmailsAreSentIsASentence(String provider, String expected) throws IOException {
    assertThat(output(provider, "notifications", "status").strip().replace("\n", " / "))
        .isEqualTo(expected);
  }

  @Test
  void listsAreTables() throws IOException {
    String deadLetters =
        """
        {"letters":[{"id":7,"orderId":"o-1","cause":"REJECTED","eventId":null,"attempts":6,
          "lastFailedAt":"2026-11-30T12:00:00.5Z","origin":{"topic":"order.paid"}}],"next":7}
        """;
    String table = output(deadLetters, "dead-letters", "list");

    assertThat(table.lines().map(line -> line.strip().replaceAll(" {2,}", "|")))
        .contains(
            "ID|STATE|CAUSE|LAST FAILED|KIND|ORDER OR KEY",
            "7|-|REJECTED|2026-11-30 13:00:00|-|o-1");
    assertThat(table).contains("--after 7");
  }

  @Test
  void deadLettersFit120ColumnsAndKeepTheirMessageId() throws IOException {
    String page =
        """
        {"letters":[{"id":123456789,"state":"DISCARDED","cause":"PROVIDER_UNAVAILABLE","lastFailedAt":"2026-11-30T12:00:00Z",
          "kind":"LONG","orderNumber":"LONG","customer":"a***@example.com","detail":"LONG","messageId":"<e-1@shop.example>"}]}
        """
            .replace("LONG", "100%".repeat(50));

    assertThat(output(page, "dead-letters", "list").lines())
        .allMatch(line -> line.length() <= 120)
        .contains("    Message-ID: <e-1@shop.example>");
  }

  @ParameterizedTest
  @CsvSource({"letters, dead-letters list", "emails, order " + ID})
  void unknownOutcomeShowsWhatToSearchTheLogFor(String list, String words) throws IOException {
    String response =
        """
        {"LIST":[{"id":7,"at":"2026-11-30T12:00:00Z","summary":"It may have arrived.",
          "messageId":"<e-1@shop.example>","rowAt":"2026-11-30T11:59:58Z"}]}
        """;

    assertThat(output(response.replace("LIST", list), words.split(" ", -1)))
        .contains(
            "Message-ID: <e-1@shop.example>",
            "together with the recipient",
            "Time of its row: 2026-11-30T12:59:58+01:00");
  }

  @Test
  void copiesAreListedAfterTheCustomersEmails() throws IOException {
    String page =
        """
        {"letters":[{"id":8,"state":"OPEN","cause":"OUTCOME_UNKNOWN","copy":true,"customer":"b***@shop.example"},
          {"id":7,"customer":"a***@example.com"}]}
        """;

    assertThat(output(page, "dead-letters", "list"))
        .containsSubsequence(
            "a***@example.com", "The shop's copies", "b***@shop.example", "arrived --copies");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"dryRun":false,"matched":2,"arrived":2,"notLookedAt":0} | Recorded as arrived: 2 of 2 matching open dead letters.
          {"dryRun":true,"matched":2,"arrived":2,"notLookedAt":0}  | Would be recorded as arrived: 2 of 2
          {"dryRun":false,"matched":7,"arrived":2,"notLookedAt":4} | Skipped, because their cause is not OUTCOME_UNKNOWN or another request changed them: 1.
          {"dryRun":false,"matched":7,"arrived":2,"notLookedAt":4} | Beyond the limit: 4.
          """)
  void arrivalsAreReportedInSentences(String response, String sentence) throws IOException {
    assertThat(output(response, "dead-letters", "arrived", "--all"))
        .contains(sentence)
        .doesNotContain("notLookedAt");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"dryRun":false,"matched":1,"discarded":1,"notLookedAt":0} | Discarded 1 of 1 matching open dead letter.
          {"dryRun":false,"matched":0,"discarded":0,"notLookedAt":0} | Discarded 0 of 0 matching open dead letters.
          {"dryRun":true,"matched":7,"discarded":2,"notLookedAt":5}  | Would discard 2 of 7 matching open dead letters. Beyond the limit: 5.
          """)
  void discardIsReportedInSentencesOrAsJson(String response, String text) throws IOException {
    assertThat(output(response, "dead-letters", "discard", "--all", "--reason=test"))
        .isEqualToNormalizingWhitespace(text);
    assertThat(output(response, "dead-letters", "discard", "--all", "--reason=test", "--json"))
        .isEqualToIgnoringWhitespace(response);
  }

  @ParameterizedTest
  @CsvSource({"0, 0 open dead letters.", "1, 1 open dead letter: 1 POISON"})
  void countsNoneOrOneOpenDeadLetter(int open, String text) throws IOException {
    assertThat(output("{\"matched\":" + open + "}", "dead-letters", "--cause=POISON"))
        .isEqualToNormalizingWhitespace(text);
  }

  @Test
  void dryRunListsRejectionsWithTheirReasons() throws IOException {
    String response =
        """
        {"dryRun":true,"matched":4,"replayed":2,"notLookedAt":1,"forced":{"OUTCOME_UNKNOWN":2},
          "refusals":{"TOO_MANY_REPLAYS":1},"job":null,
          "refused":[{"id":9,"reason":"TOO_MANY_REPLAYS","explanation":"It came back."}]}
        """;
    assertThat(output(response, "dead-letters", "replay", "7", "9", "--dry-run"))
        .startsWith("Would replay 2 of 4 matching open dead letters.\n")
        .contains(
            "Forced despite OUTCOME_UNKNOWN: 2.",
            "Skipped because of TOO_MANY_REPLAYS: 1.",
            "9  TOO_MANY_REPLAYS  It came back.",
            "Beyond the limit: 1.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --all    | "state":"DONE","summary":"done: 1 replaced by a new email" | Replay 3 is done: 1 replaced by a new email.
          --all    | "state":"DONE","summary":"still sending: 1 being sent"     | Replay 3 is still sending: 1 being sent.
          --detach | "state":"DONE"                                             | Replay 3 has started.
          --json   | "state":"DONE"                                             | { "id" : 3, "state" : "DONE" }
          """)
  void replayBeginsWithItsResult(String option, String job, String expected) throws IOException {
    String started = "{\"matched\":5,\"job\":{\"id\":3,\"state\":\"RUNNING\"}}";
    try (var deployment =
        new FakeDeployment(
            request -> request.startsWith("POST") ? started : "{\"id\":3," + job + "}")) {
      CommandRun run = deployment.kabar("dead-letters", "replay", "--kind=receipt", option);

      assertThat(run.output().replaceAll("\\s+", " ")).startsWith(expected);
    }
  }

  @Test
  void replaySaysWhatItWaitsFor() throws IOException {
    Iterator<String> responses =
        List.of(
                "{'job':{'id':3}}",
                "{'state':'RUNNING','waitsFor':'sending to the provider to resume'}",
                "{'state':'DONE','summary':'done: 1 sent'}")
            .iterator();
    try (var deployment = new FakeDeployment(_ -> responses.next().replace('\'', '"'))) {
      assertThat(deployment.kabar("dead-letters", "replay", "7").errors())
          .contains("Replay 3 is waiting for sending to the provider to resume.");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "pending":0,"paused":null,"kafkaOutage":null     | No event waits in the outbox.
          "pending":0,"kafkaOutage":{"since":"12:00"}      | This relay cannot publish to Kafka (since 12:00). Waiting events: 0.
          "databaseOutage":{"since":"12:00","reason":"no"} | This relay cannot use the orders database (since 12:00): no.
          "paused":{"operator":"dewi","reason":"5% {due}"} | Publishing is paused by dewi: 5% {due}
          "pending":3,"due":2,"oldestDueSeconds":70        | Waiting events: 3; the oldest that is due has waited 70 s.
          "pending":3,"due":0,"parked":1                   | Waiting events: 3; none can be published now. Parked events: 1.
          """)
  void outboxStatusBeginsWithItsResult(String fields, String expected) throws IOException {
    String status = "{" + fields + ",\"relays\":2,\"doorbell\":\"hears\"}";

    assertThat(output(status, "outbox", "status").replaceAll("\\s+", " "))
        .startsWith(expected)
        .contains("relays 2", "wake-up notifications arriving")
        .doesNotContain("doorbell");
  }

  @Test
  void deadLetterThatIsSkippedDespiteItsIdIsCounted() throws IOException {
    assertThat(output("{\"matched\":1}", "dead-letters", "arrived", "7"))
        .contains("their outcome is known or another request changed them: 1.");
  }

  @Test
  void listMarksTheDeadLettersThatMayHaveArrived() throws IOException {
    String page =
        """
        {"letters":[{"id":7,"detail":"first","mayHaveArrived":true},{"id":6,"mayHaveArrived":false}]}
        """;

    assertThat(output(page, "dead-letters", "list"))
        .contains("first\n    May have arrived.")
        .containsOnlyOnce("May have");
  }

  @ParameterizedTest
  @CsvSource({
    "dead-letters discard --all, 2026-03-14T11:15:00+01:00",
    "dead-letters replay --all, 2026-03-14T11:15:00+01:00",
    "dead-letters arrived --all, 2026-03-14T11:15:00+01:00",
    "notifications discard --kind=low-stock, 2026-03-14T10:00:00.000001+01:00"
  })
  void dryRunPrintsTheOptionThatExcludesLaterEmails(String command, String until)
      throws IOException {
    String count =
        """
        {"dryRun": true, "matched": 2, "counted": {"until": "2026-03-14T10:15:00Z"}, "newest": "2026-03-14T09:00:00Z"}
        """;

    assertThat(output(count, (command + " --dry-run").split(" ", -1))).contains("--until " + until);
  }

  @Test
  void discardsOnlyTheCountedDeadLettersHoweverMany() throws IOException {
    Iterator<String> responses =
        Stream.of(
                "{'matched':3}",
                "{'matched':3,'counted':{'until':'2026-03-14T10:15:00.123456Z','ids':[1,2]}}",
                "{'BOUNCED':{'RESOLVED':4},'POISON':{'OPEN':1},'REJECTED':{'OPEN':2}}",
                "{'matched':0}",
                "{'matched':1}",
                "{'matched':2}",
                "{'discarded':1}", // one was sent again meanwhile
                "{'matched':2,'counted':{'ids':[3]}}", // and a new bounce matches
                "{'discarded':1}")
            .map(response -> response.replace('\'', '"'))
            .iterator();
    try (var deployment = new FakeDeployment(_ -> responses.next())) {
      CommandRun run =
          deployment.kabar("dead-letters", "--await=3", "--order=o-1", "--discard=test");

      assertThat(run.output())
          .contains("3 open dead letters: 1 POISON, 2 REJECTED", "2 discarded.");
      assertThat(run.code()).isZero();
      String discard = "POST /dead-letters/discard ";
      String counted = discard + "{\"orderId\":\"o-1\",\"until\":\"2026-03-14T10:15:00.123456Z\",";
      assertThat(deployment.requests())
          .containsExactly(
              discard + "{\"orderId\":\"o-1\",\"dryRun\":true,\"limit\":1}",
              discard + "{\"orderId\":\"o-1\",\"dryRun\":true}",
              "GET /dead-letters/causes",
              counted + "\"cause\":\"BOUNCED\",\"dryRun\":true,\"limit\":1}",
              counted + "\"cause\":\"POISON\",\"dryRun\":true,\"limit\":1}",
              counted + "\"cause\":\"REJECTED\",\"dryRun\":true,\"limit\":1}",
              counted + "\"reason\":\"test\",\"ids\":[1,2]}",
              counted + "\"dryRun\":true,\"limit\":1}",
              counted + "\"reason\":\"test\",\"ids\":[3]}");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "REPLAYED, Dead letter 7 was queued for sending.",
    "OPEN, Dead letter 7 is still open: no JSON"
  })
  void forcedReplayShowsTheStateOfTheDeadLetter(String state, String expected) throws IOException {
    String deadLetter = "{\"id\":7,\"state\":\"%s\",\"detail\":\"no JSON\"}".formatted(state);

    assertThat(
            output(deadLetter, "dead-letters", "replay", "7", "--force", "--reason=fixed").strip())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "replay --all --require-match, 0, 1",
    "replay --all --require-match --dry-run, 2, 0",
    "replay --all, 0, 0",
    "discard 7 --reason=test --require-match --json, 0, 1",
    "discard 7 --reason=test --require-match, 1, 0",
    "discard 7 --reason=test, 0, 0"
  })
  void failsForNoMatchOnlyOnRequest(String words, int matched, int code) throws IOException {
    try (var deployment = new FakeDeployment("{\"matched\":" + matched + "}")) {
      CommandRun run = deployment.kabar(("dead-letters " + words).split(" ", -1));

      assertThat(run.code()).isEqualTo(code);
      assertThat(run.output()).containsPattern("match(ed|ing)");
      assertThat(deployment.requests()).singleElement().asString().doesNotContain("requireMatch");
    }
  }

  @Test
  void orderHistoryListsStepsAndWaits() throws IOException {
    String response =
        """
        {"orderId":"o","customer":"a***@example.com","steps":[{"at":"2026-12-20T05:27:51.7Z","text":"ordered"}],
         "waits":[{"why":"its payment","until":null}],"note":null}
        """;
    assertThat(output(response, "order", ID))
        .contains("Order o of a***@example.com", ":27:51  ordered", "Waiting for its payment");
  }

  private String output(String response, String... words) throws IOException {
    try (var deployment = new FakeDeployment(response)) {
      return deployment.kabar(words).output();
    }
  }
}
