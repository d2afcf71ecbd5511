package id.kabar.faulttesting.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.ProcessedEvent;
import id.kabar.faulttesting.history.Verdict.Kind;
import id.kabar.faulttesting.history.Verdict.Violation;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a stack is at rest. The provider has accepted the email of the order a. */
class ObservationTest {

  private final Past past = Past.of("a");
  private HttpServer server;
  private ServiceClient service;
  private volatile String secondPage = "";

  @BeforeEach
  void serveDeadLetters() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/dead-letters",
        exchange -> {
          try (exchange) {
            String page =
                exchange.getRequestURI().getQuery().endsWith("after=7")
                    ? "{'letters': [%s], 'next': null}".formatted(secondPage)
                    : "{'letters': [{'eventId': null, 'redrivesItself': false}], 'next': 7}";
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(page.replace('\'', '"').getBytes(UTF_8));
          }
        });
    server.start();
    service = ServiceClient.of(URI.create("http://localhost:" + server.getAddress().getPort()));
  }

  @AfterEach
  void stopServing() {
    server.stop(0);
  }

  @Test
  void acceptedEmailInTheInboxIsNotAtRest() {
    past.remove(ProcessedEvent.class, "event-a");
    past.facts.add(new ProcessedEvent("event-a", "WAITING", null));

    Verdict verdict = observe().verdict();

    assertThat(verdict.isAtRest()).isFalse();
    assertThat(verdict.toString()).contains("clean", "1 emails in Kafka or the inbox");
  }

  @Test
  void unreadDuplicateIsNotAtRest() {
    past.publish(History.TOPIC, "a", "event-a", Map.of());
    past.consumersAreAt(History.TOPIC, 1);

    assertThat(observe().verdict().isAtRest()).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          {'eventId': 'event-a', 'redrivesItself': true}  | false
          {'eventId': 'event-a', 'redrivesItself': false} | true
          ""                                              | false
          """)
  void acceptedDeadLetterIsAtRestOnlyIfLeftToAnOperator(
      String listed, boolean atRest, @TempDir Path folder) throws IOException {
    past.remove(ProcessedEvent.class, "event-a");
    past.facts.add(new DeadLetter("event-a", "OPEN", "PROVIDER_UNAVAILABLE", Past.NOON));
    secondPage = listed;

    Observation stack = observe();
    Path saved = folder.resolve("history.jsonl");
    stack.history().write(saved);

    assertThat(stack.verdict().isDrained()).isTrue();
    assertThat(stack.verdict().isAtRest()).isEqualTo(atRest);
    assertThat(HistoryCheck.judge(History.read(saved))).isEqualTo(stack.verdict());
  }

  @Test
  void deadLetterThatWasNeverAcceptedIsAtRest() {
    past.neverMailed("event-a");
    past.facts.add(new DeadLetter("event-a", "OPEN", "PROVIDER_UNAVAILABLE", Past.NOON));

    assertThat(observe().verdict().isCleanAndAtRest()).isTrue();
  }

  @Test
  void findsADuplicateThatWasSentWhileTheDatabasesWereRead() {
    History first = new History(past.facts);
    History later = first.with(List.of(Past.delivery("event-a", 1)));
    var reads = List.of(first, later).iterator();

    assertThat(Observation.of(reads::next, service).verdict().violations())
        .extracting(Violation::kind)
        .containsExactly(Kind.MAILED_TWICE);
  }

  @Test
  void readsAgainIfAnEmailWasSentBetweenTwoReadings() {
    History second = new History(Past.of("a", "b").facts);
    History third = second.with(List.of(Past.delivery("event-b", 1)));
    var reads = List.of(new History(past.facts), second, third).iterator();

    assertThat(Observation.of(reads::next, service).verdict().isClean()).isFalse();
  }

  @Test
  void emailIsForeignOnlyIfKabarHasNoRecordOfIt() {
    past.facts.add(Past.delivery("from-curl", 2));
    past.facts.add(Past.delivery("event-a", 1));
    past.mailed("event-without-an-order");

    assertThat(observe().foreignEmails()).isOne();
  }

  private Observation observe() {
    return Observation.of(() -> new History(past.facts), service);
  }
}
