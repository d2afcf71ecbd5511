package id.kabar.operatorcli.deployment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import id.kabar.operatorcli.CommandRun;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import okhttp3.tls.HandshakeCertificates;
import okhttp3.tls.HeldCertificate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Operator commands against an HTTPS gateway with a private certificate and path prefixes. */
@ResourceLock(Resources.SYSTEM_OUT)
class RemoteTargetTest {

  @TempDir Path home;

  private final Map<String, String> environment = new HashMap<>();
  private final List<String> requests = new CopyOnWriteArrayList<>();
  private HttpsServer gateway;
  private String url;
  private volatile int status = 200;
  private volatile String body = "{}";

  @BeforeEach
  void startGateway() throws IOException {
    HeldCertificate certificate =
        new HeldCertificate.Builder().addSubjectAlternativeName("localhost").build();
    gateway = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    gateway.setHttpsConfigurator(
        new HttpsConfigurator(
            new HandshakeCertificates.Builder().heldCertificate(certificate).build().sslContext()));
    gateway.createContext("/", this::respond);
    gateway.start();
    url = "https://localhost:" + gateway.getAddress().getPort();
    environment.put("HOME", home.toString());
    environment.put("KABAR_PASSWORD", "secret");
    environment.put("KABAR_RELAY_URL", url + "/relay/");
    environment.put(
        "KABAR_CA_FILE",
        Files.writeString(home.resolve("ca.pem"), certificate.certificatePem()).toString());
  }

  @AfterEach
  void stopGateway() {
    gateway.stop(0);
  }

  @Test
  void optionsOverrideTheEnvironmentBeforeAndAfterTheCommand() throws IOException {
    Files.writeString(home.resolve("password"), "\uFEFFpäss word\r\n");

    kabar("outbox status");
    kabar("--relay-url URL/other outbox --user sari status --password-file HOME/password");

    assertThat(requests)
        .containsExactly("/relay/outbox operator:secret", "/other/outbox sari:päss word");
  }

  @Test
  void contextIsSavedWithoutThePasswordAndNeverMixedWithOtherUrls() {
    kabar("context set prod --notifications-url URL/prod");
    kabar("context set prod --user sari");

    kabar("notifications status --context prod");
    assertThat(kabar("outbox status --context prod").errors())
        .contains("needs the URL of outbox-relay");
    environment.put("KABAR_CONTEXT", "prod");
    assertThat(kabar("outbox status").errors()).contains("Both KABAR_CONTEXT and KABAR_RELAY_URL");
    environment.remove("KABAR_RELAY_URL");
    kabar("dead-letters counts");

    assertThat(requests)
        .containsExactly("/prod/provider sari:secret", "/prod/dead-letters/causes sari:secret");
    assertThat(home.resolve(".config/kabar/contexts/prod.properties"))
        .content()
        .doesNotContain("secret");
    assertThat(kabar("context list").output()).contains(url + "/prod");
    kabar("context delete prod");
    assertThat(kabar("outbox status").errors()).contains("Unknown context 'prod'");
  }

  @Test
  void passwordIsNotSentToAServerThatFailsVerification() {
    CommandRun wrongName =
        kabar("outbox status --relay-url " + url.replace("localhost", "127.0.0.1"));
    environment.remove("KABAR_CA_FILE");
    CommandRun untrusted = kabar("outbox status");

    assertThat(wrongName.code()).isEqualTo(1);
    assertThat(untrusted.errors()).contains("TLS error", "--ca-file");
    assertThat(requests).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "--relay-url localhost, must be an http",
    "--relay-url https://sari:hunter2@localhost, must not contain credentials",
    "--password-file HOME/missing, Cannot read the password file",
    "--ca-file HOME/missing, Cannot read PEM",
    "--context ../prod, Invalid context name",
    "--relay-url URL --on local, cannot be combined"
  })
  void invalidTargetIsAUsageError(String options, String message) {
    CommandRun run = kabar("outbox status " + options);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains(message).doesNotContain("hunter2");
    assertThat(requests).isEmpty();
  }

  @Test
  void erasureChangesNothingUnlessBothServicesAreKnown() {
    assertThat(kabar("erase --address ani@example.com --orders-url URL").errors())
        .contains("--notifications-url");
    assertThat(requests).isEmpty();
  }

  @Test
  void erasureReportsThatNothingMatched() {
    body = "{\"addresses\":[],\"orderIds\":[],\"orders\":0}";
    String erase = "erase --address ani@example.com --orders-url URL --notifications-url URL";

    CommandRun run = kabar(erase);

    assertThat(run.output()).contains("Nothing matched ani@example.com").doesNotContain("Erased");
    assertThat(run.code()).isZero();
    assertThat(kabar(erase + " --require-match").code()).isEqualTo(1);
  }

  @Test
  void eraseReachesOrderServiceWhileNotificationServiceIsStopped() throws IOException {
    body = "{\"addresses\":[],\"orderIds\":[],\"orders\":1}";

    CommandRun run =
        kabar(
            "erase --address ani@example.com --orders-url URL --notifications-url http://127.0.0.1:"
                + closedPort());

    assertThat(requests)
        .hasSize(2)
        .last()
        .asString()
        .contains("/erasures")
        .doesNotContain("preview");
    assertThat(run.errors())
        .contains("The orders were erased", "POST each of these lines to /erasures");
    assertThat(run.code()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "WARNING, doctor, 0",
    "WARNING, doctor --strict, 1",
    "ERROR, doctor, 1",
    "ERROR, doctor --json, 1"
  })
  void doctorPrintsFixesAndFailsOnErrors(String severity, String command, int exitCode) {
    body =
        """
        {"service": "outbox-relay", "checks": [{"name": "topics", "findings": [
          {"severity": "%s", "message": "One replica.", "fix": "Add two."}]}]}
        """
            .formatted(severity);

    CommandRun run = kabar(command);

    assertThat(run.output()).contains("One replica.", "Add two.", "Set --orders-url.");
    assertThat(run.code()).isEqualTo(exitCode);
  }

  @ParameterizedTest
  @CsvSource({
    "401, {}, Check --user",
    "404, {}, returned HTTP 404",
    "200, <html>, did not return JSON",
    "200, {\"service\":\"order-service\"}, leads to order-service"
  })
  void doctorFailsIfItCannotRunTheChecks(int status, String body, String message) {
    this.status = status;
    this.body = body;

    CommandRun run = kabar("doctor");

    assertThat(run.output()).contains(message);
    assertThat(run.code()).isEqualTo(1);
  }

  private static int closedPort() throws IOException {
    try (var socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }

  private CommandRun kabar(String line) {
    return CommandRun.kabar(
        environment,
        Stream.of(line.split(" ", -1))
            .map(word -> word.replace("URL", url).replace("HOME", home.toString()))
            .toArray(String[]::new));
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      String basic = exchange.getRequestHeaders().getFirst("Authorization").replace("Basic ", "");
      requests.add(
          exchange.getRequestURI() + " " + new String(Base64.getDecoder().decode(basic), UTF_8));
      byte[] bytes = body.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, bytes.length);
      exchange.getResponseBody().write(bytes);
    }
  }
}
