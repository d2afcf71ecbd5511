package id.kabar.oneserver;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import id.kabar.serviceclient.ServiceClient;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestoreRecoveryTest {

  private static final String OWN = "the restore of 2026-12-02T00:00:00Z";
  private static final String KEEPS_ALL = "'keepsChanges':true,'keepsOutcomes':true";
  private static final String UNCHECKED = "'unchecked':{'from':'then','to':'now'}";

  /** The questions, the POST requests, the declaration and the backup, in their order. */
  private final List<String> steps = new CopyOnWriteArrayList<>();

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream standardOutput = System.out;
  private HttpServer services;
  private volatile String shop = KEEPS_ALL;
  private volatile String pausedBy = OWN;
  private boolean tableIsWhole = true;
  private boolean accepted;

  @BeforeEach
  void start() throws IOException {
    services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    services.createContext("/", this::respond);
    services.start();
    System.setOut(new PrintStream(output, true, UTF_8));
  }

  @AfterEach
  void stop() {
    System.setOut(standardOutput);
    services.stop(0);
  }

  @Test
  void reportsWhatWasRecoveredAndCountsTheWaitingEmailsThatMayHaveBeenSent() {
    shop = KEEPS_ALL + ",'recovered':{'reports':14,'corrections':2,'erasures':1}";
    pausedBy = "dewi";

    assertThat(recovery().await(Duration.ofMinutes(1))).isTrue();

    assertThat(output.toString(UTF_8))
        .contains(
            "reports 14, corrections 2, erasures 1",
            "Waiting emails: 6. May have been sent, counting the shop's copies too: 4.",
            "Open bounces: 3.",
            "Sending is paused by dewi")
        .doesNotContain("may be lost");
    assertThat(steps).isEmpty();
  }

  @Test
  void listsARowThatWaitsForItsOrder() {
    shop =
        KEEPS_ALL
            + ",'waiting':1,'failed':0,'rows':[{'id':7,'status':'waiting','orderNumber':'INV-7','createdAt':'2026-12-01T00:00:00Z'}]";

    assertThat(recovery().await(Duration.ofMinutes(1))).isTrue();

    assertThat(output.toString(UTF_8)).contains("INV-7", "still wait");
  }

  @Test
  void recoveryIsNotCompleteWhileTheShopIsUnreachable() {
    shop = "'problem':'Connection refused.'";

    assertThat(recovery().await(Duration.ZERO)).isFalse();

    assertThat(output.toString(UTF_8))
        .contains("Waiting for recovery. Connection refused.")
        .doesNotContain("Recovered");
  }

  @Test
  void asksNothingIfTheTableHasKeptEverythingAndBacksUpAfterThePause() {
    assertThat(finish()).isTrue();

    assertThat(steps).containsExactly("/provider/resume", "backup");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'keepsChanges':false,'keepsOutcomes':true | true
          'keepsChanges':true                       | true
          'keepsOutcomes':true                      | true
          'keepsChanges':true,'keepsOutcomes':true  | false
          """)
  void keepsThePauseUntilTheOperatorHasRepeatedWhatTheTableMayLack(String fields, boolean whole) {
    shop = fields;
    tableIsWhole = whole;

    assertThat(finish("no")).isFalse();
    assertThat(steps).containsExactly("question");
    assertThat(output.toString(UTF_8)).contains("repeat support's address corrections");

    assertThat(finish("yes")).isTrue();
    assertThat(steps).containsExactly("question", "question", "/provider/resume", "backup");
  }

  @ParameterizedTest
  @CsvSource({
    "yes, '', question question /shop-outbox/accept-restore question declare /provider/resume backup",
    "'', yes, question question question declare /provider/resume backup",
    "'', skip, question question question /provider/resume backup"
  })
  void uncheckedPeriodIsAcceptedOnlyOnRequestAndDeclaredAgainUnlessSkipped(
      String accept, String declare, String expected) {
    shop = KEEPS_ALL + "," + UNCHECKED;

    assertThat(finish("yes", accept, declare)).isTrue();

    assertThat(String.join(" ", steps)).isEqualTo(expected);
  }

  @Test
  void scriptIsAskedNothingAndAcceptsNoPeriod() {
    shop = UNCHECKED;

    assertThat(recovery().finish(null, false, () -> steps.add("backup"))).isTrue();

    assertThat(steps).containsExactly("declare", "/provider/resume", "backup");
    assertThat(output.toString(UTF_8)).contains("report again", "select declare_restore()");
  }

  @ParameterizedTest
  @CsvSource({
    "true, false, declare /provider/resume backup",
    "true, true, /provider/resume backup",
    "false, false, /provider/resume backup"
  })
  void periodThatWasAcceptedMeanwhileIsDeclaredAgainUnlessNothingWasRepeated(
      boolean hadPeriod, boolean nothingRepeated, String expected) {
    accepted = hadPeriod;

    assertThat(recovery().finish(null, nothingRepeated, () -> steps.add("backup"))).isTrue();

    assertThat(String.join(" ", steps)).isEqualTo(expected);
  }

  @Test
  void periodIsAssumedWhileOrderServiceDoesNotRespond() {
    shop = "";

    assertThat(recovery().hadUncheckedPeriod()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"dewi", "the restore of 2026-12-01T00:00:00Z"})
  void keepsThePauseOfAnOperatorOrOfAnEarlierRestore(String operator) {
    pausedBy = operator;

    assertThat(finish()).isTrue();

    assertThat(steps).containsExactly("backup");
  }

  @Test
  void manualHasTheSameSteps() throws IOException {
    String manual = Files.readString(Path.of("../../docs/operations/backup-and-failover.md"));

    assertThat(manual.replaceAll("\\[([^]]+)]\\([^)]+\\)", "$1"))
        .containsIgnoringWhitespaces(RestoreRecovery.STEPS.replace("./kabar", "kabar"));
  }

  private boolean finish(String... answers) {
    Iterator<String> next = List.of(answers).iterator();
    return recovery()
        .finish(_ -> steps.add("question") ? next.next() : "", false, () -> steps.add("backup"));
  }

  private RestoreRecovery recovery() {
    var client =
        ServiceClient.of(URI.create("http://localhost:" + services.getAddress().getPort()));
    return new RestoreRecovery(client, client, this::query, OWN, tableIsWhole);
  }

  private String query(Database database, String sql) {
    if (database == Database.NOTIFICATIONS && sql.equals("select declare_restore()")) {
      steps.add("declare");
    }
    return accepted ? "t" : "";
  }

  private void respond(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().getPath();
    if (exchange.getRequestMethod().equals("POST")) {
      steps.add(path);
    }
    String table = shop.isEmpty() ? "null" : "{'enabled':true," + shop + "}";
    String json =
        switch (path) {
          case "/provider" -> "{'manual':'PAUSED','manualBy':'" + pausedBy + "'}";
          case "/dead-letters/causes" ->
              "{'BOUNCED':{'OPEN':2,'RESOLVED':5},'NOT_SENT_BY_PROVIDER':{'OPEN':1}}";
          case "/waiting-emails" -> "{'mayHaveBeenSent':4}";
          case "/reconciliation" ->
              """
              {'state':'OK','lastRunAt':%s,'ledger':{'verified':true},
               'balance':{'missing':0,'unread':0,'waiting':6},'shopOutbox':%s}
              """
                  .formatted(System.nanoTime(), table);
          default -> "{}";
        };
    try (exchange) {
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(json.replace('\'', '"').getBytes(UTF_8));
    }
  }
}
