package id.kabar.emailstub;

import static id.kabar.emailstub.Caller.email;
import static id.kabar.emailstub.EmailProviderTest.assertCounts;
import static id.kabar.emailstub.EmailProviderTest.assertProblem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What callers see of each fault, and what the inbox has afterwards. */
class FaultsTest {

  private static Caller caller;

  @BeforeAll
  static void startStub() {
    caller = Caller.ofNewStub(InstantSource.system());
  }

  @AfterAll
  static void stopStub() {
    caller.close();
  }

  @BeforeEach
  void noFaultAndNoEmail() throws Exception {
    caller.noFault();
    caller.emptyInbox();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 401, 404, 408, 422, 429, 500, 503, 599})
  void statusIsAnsweredAndNothingIsDelivered(int status) throws Exception {
    caller.givenFault("{'mode': 'status', 'status': %d}".formatted(status));

    assertProblem(caller.send("k", email("ann@example.com")), status);
    assertCounts(caller.inbox(), 0, 0, 1, 0);
  }

  @ParameterizedTest
  @CsvSource({
    "5, 5",
    "'\"5\"', 5",
    "'\"Fri, 31 Dec 1999 23:59:59 GMT\"', 'Fri, 31 Dec 1999 23:59:59 GMT'"
  })
  void retryAfterIsSentWordForWord(String given, String sent) throws Exception {
    caller.givenFault("{'mode': 'status', 'status': 429, 'retryAfter': %s}".formatted(given));

    assertThat(caller.send("k", email("ann@example.com")).headers().firstValue("Retry-After"))
        .contains(sent);
  }

  @Test
  void statusAfterAcceptingHidesADelivery() throws Exception {
    caller.givenFault("{'mode': 'status', 'status': 503, 'afterAccepting': true}");
    assertProblem(caller.send("k", email("ann@example.com")), 503);
    assertCounts(caller.inbox(), 1, 0, 1, 1);

    caller.noFault();
    HttpResponse<String> again = caller.send("k", email("ann@example.com"));
    assertThat(again.statusCode()).isEqualTo(202);
    assertThat(again.headers().firstValue("Idempotency-Replayed")).contains("true");
    assertCounts(caller.inbox(), 1, 1, 1, 1);
  }

  @ParameterizedTest
  @CsvSource({"reset, 0", "empty, 0", "malformed, 0", "garbage, 0", "reset, 1", "malformed, 1"})
  void brokenAnswerIsNoAnswerWhetherTheEmailIsDeliveredOrNot(String mode, int delivered)
      throws Exception {
    caller.givenFault("{'mode': '%s', 'afterAccepting': %s}".formatted(mode, delivered == 1));

    assertThatThrownBy(() -> caller.send("k", email("ann@example.com")))
        .isInstanceOf(IOException.class);
    assertCounts(caller.inbox(), delivered, 0, 1, delivered);
  }

  @Test
  void delayedCallKeepsItsKeyInFlightAndIsNotDeliveredYet() throws Exception {
    caller.givenFault("{'mode': 'delay', 'delayMillis': 600000}");

    List<CompletableFuture<HttpResponse<String>>> calls = tenAtOnce("stays in flight");

    eventually("nine calls are rejected")
        .until(() -> calls.stream().filter(CompletableFuture::isDone).count() == 9);
    assertThat(calls)
        .filteredOn(CompletableFuture::isDone)
        .allSatisfy(call -> assertProblem(call.join(), 409));
    assertCounts(caller.inbox(), 0, 0, 9, 0);
  }

  @Test
  void delayedCallsWithOneKeyDeliverOneEmail() throws Exception {
    caller.givenFault("{'mode': 'delay', 'delayMillis': 300}");

    assertThat(tenAtOnce("k"))
        .extracting(call -> call.join().statusCode())
        .contains(202)
        .isSubsetOf(202, 409);
    assertThat(caller.inbox().path("accepted").intValue()).isEqualTo(1);
  }

  @Test
  void delayAfterAcceptingDeliversAtOnceAndAnswersRetries() throws Exception {
    caller.givenFault("{'mode': 'delay', 'delayMillis': 600000, 'afterAccepting': true}");

    var first = caller.sendAsync("k", email("ann@example.com"));

    eventually("the email is delivered")
        .untilAsserted(() -> assertCounts(caller.inbox(), 1, 0, 0, 1));
    caller.noFault();
    // A repeated answer does not bring back the delay of the first.
    eventually("the key is no longer in flight")
        .until(() -> caller.send("k", email("ann@example.com")).statusCode() == 202);
    assertThat(caller.inbox().path("accepted").intValue()).isEqualTo(1);
    assertThat(first).isNotDone();
  }

  @Test
  void callerWhoGaveUpIsDeliveredAllTheSame() throws Exception {
    caller.givenFault("{'mode': 'delay', 'delayMillis': 300}");

    caller.sendAndHangUp("given up", email("ann@example.com"));

    eventually("the email is delivered")
        .until(() -> caller.inbox().path("accepted").intValue() == 1);
  }

  @Test
  void repeatSuffersFromTheFaultInForceNow() throws Exception {
    caller.send("k", email("ann@example.com"));
    caller.givenFault("{'mode': 'delay', 'delayMillis': 300}");

    long start = System.nanoTime();
    assertThat(caller.send("k", email("ann@example.com")).statusCode()).isEqualTo(202);

    assertThat(since(start)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
    assertCounts(caller.inbox(), 1, 1, 0, 1);
  }

  @Test
  void drippingAnswerStartsEarlyAndEndsLate() throws Exception {
    caller.givenFault("{'mode': 'drip', 'delayMillis': 10000}");

    // The head comes with the first of ten parts, so a client's timeout on it does not notice.
    HttpResponse<InputStream> started = caller.sendForStream("k", email("ann@example.com"));
    try (InputStream body = started.body()) {
      byte[] arrived = new byte[1024];
      assertThat(started.statusCode()).isEqualTo(202);
      assertThat(new String(arrived, 0, body.read(arrived), UTF_8))
          .startsWith("{")
          .doesNotContain("}");
    }

    caller.givenFault("{'mode': 'drip', 'delayMillis': 300}");
    long start = System.nanoTime();
    HttpResponse<String> answer = caller.send("k", email("ann@example.com"));

    assertThat(since(start)).isGreaterThanOrEqualTo(Duration.ofMillis(250));
    assertThat(answer.statusCode()).isEqualTo(202);
    assertThat(Caller.json(answer.body()).has("id")).isTrue();
    assertCounts(caller.inbox(), 1, 1, 0, 1);
  }

  @Test
  void shareOfZeroStrikesNobodyAndAHalfAboutAHalf() throws Exception {
    caller.givenFault("{'mode': 'status', 'status': 503, 'share': 0}");
    assertThat(caller.send(null, email("ann@example.com")).statusCode()).isEqualTo(202);

    caller.givenFault("{'mode': 'status', 'status': 503, 'share': 0.5}");
    int struck = 0;
    for (int i = 0; i < 200; i++) {
      struck += caller.send(null, email("ann@example.com")).statusCode() == 503 ? 1 : 0;
    }
    assertThat(struck).isBetween(70, 130);
  }

  @Test
  void firstMatchingFaultOfAListStrikes() throws Exception {
    caller.givenFault(
        """
        [{"mode": "status", "status": 422, "address": "poison"}, {"mode": "status", "status": 503}]
        """);

    assertThat(caller.send("1", email("poison@example.com")).statusCode()).isEqualTo(422);
    assertThat(caller.send("2", email("ann@example.com")).statusCode()).isEqualTo(503);
  }

  @Test
  void faultsInForceAreShownReplacedAndEnded() throws Exception {
    caller.givenFault("{'mode': 'delay'}");
    caller.givenFault("{'mode': 'status', 'status': 429, 'retryAfter': '5', 'address': 'a+'}");
    assertThat(Caller.json(caller.call("GET", "/__admin/faults", "").body()))
        .isEqualTo(
            Caller.json(
                """
                [{"mode": "status", "status": 429, "retryAfter": "5", "afterAccepting": false,
                  "share": 1.0, "address": "a+"}]
                """));

    assertThat(caller.call("DELETE", "/__admin/faults", "").statusCode()).isEqualTo(204);
    assertThat(caller.call("GET", "/__admin/faults", "").body()).isEqualTo("[]");
    assertThat(caller.send("k", email("ann@example.com")).statusCode()).isEqualTo(202);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          nonsense                                              | Expected a fault
          7                                                     | Expected a fault
          {}                                                    | 'mode' is missing
          {"mode": "explode"}                                   | not one of
          {"mode": "status"}                                    | 'status' must be from 200 to 599
          {"mode": "status", "status": 600}                     | 'status' must be from 200 to 599
          {"mode": "reset", "status": 503}                      | 'status' must be from 200 to 599
          {"mode": "delay", "delayMillis": 600001}              | from 1 to 600000
          {"mode": "status", "status": 429, "retryAfter": "\\n"}| cannot be sent as a header
          {"mode": "reset", "share": 1.5}                       | from 0 (no call) to 1
          {"mode": "reset", "address": "("}                     | group
          {"mode": "reset", "when": "now"}                      | when
          [{"mode": "reset"}, 7]                                | Expected a fault
          """)
  void unclearFaultIsRefusedAndTheOldOneStays(String fault, String reason) throws Exception {
    caller.givenFault("{'mode': 'status', 'status': 503}");

    HttpResponse<String> answer = caller.call("PUT", "/__admin/faults", fault);

    assertProblem(answer, 400);
    assertThat(Caller.json(answer.body()).path("detail").textValue()).contains(reason);
    assertThat(caller.call("GET", "/__admin/faults", "").body()).contains("503");
  }

  @Test
  void everyFaultOfTheReferenceIsUnderstood() throws Exception {
    List<String> shown =
        Pattern.compile("\\[?\\{\"mode\".*\\}\\]?")
            .matcher(Files.readString(Path.of("../docs/reference/email-stub.md")))
            .results()
            .map(MatchResult::group)
            .toList();

    assertThat(shown).hasSizeGreaterThan(7).allSatisfy(fault -> caller.givenFault(fault));
  }

  private static List<CompletableFuture<HttpResponse<String>>> tenAtOnce(String key) {
    return Stream.generate(() -> caller.sendAsync(key, email("ann@example.com")))
        .limit(10)
        .toList();
  }

  private static ConditionFactory eventually(String condition) {
    return await(condition).atMost(Duration.ofMinutes(1));
  }

  private static Duration since(long start) {
    return Duration.ofNanos(System.nanoTime() - start);
  }
}
