package id.kabar.operatorcli.emails;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import id.kabar.operatorcli.CommandRun;
import id.kabar.operatorcli.FakeDeployment;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ResourceLock(Resources.SYSTEM_OUT)
class NotificationsTest {

  private final List<String> requests = new CopyOnWriteArrayList<>();

  @Test
  void listsAndDiscardsAWaitingEmail() throws IOException {
    String event = UUID.randomUUID().toString();

    assertThat(run("waiting", "{'emails':[]}")).contains("No emails are waiting");
    assertThat(
            run(
                "waiting --limit 5",
                "{'emails':[{'eventId':'" + event + "','lastFailure':'100% used'}]}"))
        .contains(event, "100% used");
    assertThat(run("discard " + event + " --reason test", "{}")).contains("Discarded");

    assertThat(requests)
        .containsExactly(
            "/waiting-emails?limit=100 ",
            "/waiting-emails?limit=5 ",
            "/waiting-emails/" + event + "/discard {\"reason\":\"test\"}");
  }

  @Test
  void deadLettersThatKabarRetriesAreWaiting() throws IOException {
    assertThat(run("waiting", "{'emails':[],'pending':{'emails':5,'deadLetters':5}}"))
        .contains("Waiting emails: 5.")
        .doesNotContain("No emails");
  }

  @Test
  void discardsAKindInBatchesButNothingThatArrivesMeanwhile() throws IOException {
    String batch =
        """
        {"matched": %s, "discarded": %s, "remaining": %s, "inFlight": 0, "pendingDeadLetters": 0, "oldest": "2026-12-01T00:00:00Z", "newest": "2026-12-02T00:00:00Z"}
        """;
    try (var service =
        new FakeDeployment(
            request ->
                request.contains("until")
                    ? batch.formatted(20, 20, 0)
                    : batch.formatted(520, 500, 20))) {
      assertThat(service.kabar("notifications", "discard", "--kind=a", "--dry-run").output())
          .contains("Would discard 520");
      assertThat(service.kabar("notifications", "discard", "--kind=a", "--reason=loop").output())
          .contains("Discarded 520 of 520");
      assertThat(service.kabar("notifications", "discard", "--kind=a").errors())
          .contains("--reason");
      assertThat(
              service
                  .kabar("notifications", "discard", UUID.randomUUID().toString(), "--dry-run")
                  .errors())
          .contains("require --kind");

      assertThat(service.requests()).hasSize(3);
      assertThat(service.requests().getFirst()).contains("\"dryRun\":true");
      assertThat(service.requests().getLast()).contains("2026-12-02T00:00:00.000001Z");
    }
  }

  /** One email is a day older than the others, and one is in flight. */
  @Test
  void discardOfManyEmailsDoesNotRereadAllOfThemForEachBatch() throws IOException {
    Instant start = Instant.parse("2026-12-01T00:00:00Z");
    var waiting = new ConcurrentSkipListSet<Instant>(List.of(start.minus(1, ChronoUnit.DAYS)));
    IntStream.range(1, 100_000).forEach(n -> waiting.add(start.plusMillis(n)));
    Instant inFlight = start.plusMillis(7);
    var read = new AtomicLong();
    try (var service =
        new FakeDeployment(
            request -> {
              JsonNode body = JsonMapper.shared().readTree(request.substring(request.indexOf('{')));
              Instant since = Instant.parse(body.path("since").asString("2000-01-01T00:00:00Z"));
              Instant until = Instant.parse(body.path("until").asString("2100-01-01T00:00:00Z"));
              List<Instant> matches = List.copyOf(waiting.subSet(since, until));
              List<Instant> batch = matches.subList(0, Math.min(500, matches.size()));
              int kept = batch.contains(inFlight) ? 1 : 0;
              batch.stream().filter(it -> !it.equals(inFlight)).forEach(waiting::remove);
              read.addAndGet(matches.size());
              return """
              {"matched": %s, "discarded": %s, "inFlight": %s, "remaining": %s, "pendingDeadLetters": 0, "oldest": "%s", "newest": "%s"}
              """
                  .formatted(
                      matches.size(),
                      batch.size() - kept,
                      kept,
                      matches.size() - batch.size(),
                      matches.isEmpty() ? "" : matches.getFirst(),
                      matches.isEmpty() ? "" : matches.getLast());
            })) {
      var run = service.kabar("notifications", "discard", "--kind=a", "--reason=loop", "--json");

      JsonNode total = JsonMapper.shared().readTree(run.output());
      assertThat(List.of("matched", "discarded", "inFlight", "remaining"))
          .map(field -> total.required(field).asInt())
          .containsExactly(100_000, 99_999, 1, 0);
      assertThat(waiting).containsExactly(inFlight);
      assertThat(read).hasValueLessThan(15 * 100_000);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 'Being sent: 2.', No longer", "0, 'No longer waiting: 2.', Being sent"})
  void discardSaysWhyItSkippedEmails(int inFlight, String said, String omitted) throws IOException {
    String result =
        """
        {"matched": 3, "discarded": 1, "inFlight": %s, "remaining": 0, "pendingDeadLetters": 0}
        """
            .formatted(inFlight);
    try (var service = new FakeDeployment(result)) {
      var run = service.kabar("notifications", "discard", "--kind=a", "--reason=loop");

      assertThat(run.output() + run.errors()).contains(said).doesNotContain(omitted);
    }
  }

  @Test
  void discardByAddressCountsTheEmailsThatItCannotCompare() throws IOException {
    try (var service =
        new FakeDeployment("{\"matched\": 0, \"withoutAddress\": 3, \"pendingDeadLetters\": 0}")) {
      var run =
          service.kabar(
              "notifications", "discard", "--kind=a", "--to=ani@example.com", "--dry-run");

      assertThat(run.output() + run.errors()).contains("no address to compare: 3.");
      assertThat(
              service
                  .kabar(
                      "notifications",
                      "discard",
                      UUID.randomUUID().toString(),
                      "--to=ani@example.com",
                      "--reason=loop")
                  .errors())
          .contains("require --kind");
    }
  }

  @Test
  void discardNamesTheAddressInEveryBatchAndStopsAtAnError() throws IOException {
    String first =
        """
        {"matched": 520, "discarded": 500, "remaining": 20, "inFlight": 0, "newest": "2026-12-02T00:00:00Z"}
        """;
    try (var service =
        new FakeDeployment(
            request -> request.contains("until") ? FakeDeployment.BAD_REQUEST : first)) {
      var run =
          service.kabar(
              "notifications", "discard", "--kind=a", "--to=ani@example.com", "--reason=loop");

      assertThat(run.code()).isNotZero();
      assertThat(service.requests())
          .hasSize(2)
          .allMatch(it -> it.contains("\"to\":\"ani@example.com\""));
    }
  }

  @Test
  void statusNamesTheQuotaTheReplyAndTheFallback() throws IOException {
    String status =
        """
        {'gate':'SHUT','manual':'AUTOMATIC','reason':'THROTTLED','quota':true,'throttledMillis':9000,'waiting':0,
         'provider':'smtp','lastFailure':'SMTP 550 5.4.5 100% used','fallback':{'name':'ses','active':true}}
        """;
    assertThat(run("status", status))
        .contains("go through ses", "quota is spent", "550 5.4.5 100% used");
  }

  @Test
  void statusCountsRefusedEmailsAlsoWhileSendingIsActive() throws IOException {
    String status =
        "{'gate':'OPEN','waiting':3,'pending':{'emails':3,'oldestMillis':1},'refused':3}";

    assertThat(run("status", status))
        .contains("3 emails were refused and are being retried", "kabar emails --refused");
  }

  @Test
  void discardWarnsOfDeadLettersThatWillStillBeSent() throws IOException {
    try (var service = new FakeDeployment("{\"matched\": 0, \"pendingDeadLetters\": 1500}")) {
      var run = service.kabar("notifications", "discard", "--kind=a", "--dry-run");

      assertThat(run.output() + run.errors()).contains("1500", "dead-letters list", "paused");
    }
  }

  private String run(String command, String response) throws IOException {
    HttpServer service =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    service.createContext(
        "/",
        exchange -> {
          try (exchange) {
            requests.add(
                exchange.getRequestURI()
                    + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(response.replace('\'', '"').getBytes(UTF_8));
          }
        });
    service.start();
    try {
      String line =
          "notifications "
              + command
              + " --notifications-url http://localhost:"
              + service.getAddress().getPort();
      CommandRun run = CommandRun.kabar(Map.of("KABAR_PASSWORD", "secret"), line.split(" ", -1));
      assertThat(run.code()).as("%s", run.errors()).isZero();
      return run.output();
    } finally {
      service.stop(0);
    }
  }
}
