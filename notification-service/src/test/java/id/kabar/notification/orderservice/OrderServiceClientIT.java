package id.kabar.notification.orderservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.mockito.Mockito.mock;

import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.testservers.OidcIssuer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;
import tools.jackson.databind.json.JsonMapper;

/** Token handling against a real issuer. In place of order-service, a server echoes the token. */
@Tag("slow")
class OrderServiceClientIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static OidcIssuer issuer;

  private final Set<String> revoked = ConcurrentHashMap.newKeySet();
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
  private HttpServer orders;

  record Echo(String token) {}

  @BeforeAll
  static void startIssuer(@TempDir Path folder) throws IOException {
    issuer = OidcIssuer.start(folder, Duration.ofMinutes(10));
  }

  @AfterAll
  static void stopIssuer() {
    if (issuer != null) {
      issuer.close();
    }
  }

  @BeforeEach
  void startServers() throws IOException {
    issuer.process().start();
    orders = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    orders.createContext("/orders", this::echo);
    orders.start();
  }

  @AfterEach
  void stopServer() {
    orders.stop(0);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void concurrentRequestsShareOneToken(boolean secretInBody) throws Exception {
    OrderServiceClient client = client(OidcIssuer.CLIENT_SECRET, secretInBody);
    Set<String> tokens = new HashSet<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> token :
          threads.invokeAll(Collections.<Callable<String>>nCopies(20, () -> tokenSentBy(client)))) {
        tokens.add(token.get());
      }
    }

    assertThat(tokens).hasSize(1);
    JWTClaimsSet claims = SignedJWT.parse(tokens.iterator().next()).getJWTClaimsSet();
    assertThat(claims.getAudience()).containsExactly(OidcIssuer.AUDIENCE);
    assertThat(claims.getStringClaim("scope")).isEqualTo("orders:read orders:all");
  }

  @Test
  void renewsTheTokenBeforeItExpires() {
    OrderServiceClient client = client(OidcIssuer.CLIENT_SECRET, false);
    String first = tokenSentBy(client);

    advanceMinutes(6);

    await().atMost(TIMEOUT).until(() -> !tokenSentBy(client).equals(first));
  }

  @Test
  void issuerOutageIsReportedOnceTheTokenExpiresAndEndsAutomatically() {
    OrderServiceClient client = client(OidcIssuer.CLIENT_SECRET, false);
    String first = tokenSentBy(client);
    issuer.process().stop();

    advanceMinutes(6);
    assertThat(tokenSentBy(client)).isEqualTo(first);
    advanceMinutes(6);
    assertThatThrownBy(() -> tokenSentBy(client))
        .hasMessageContaining("no token")
        .hasFieldOrPropertyWithValue("refusal", false);
    assertThat(client.failure().orElseThrow()).contains("notification.orders.oauth2");

    issuer.process().start();
    advanceMinutes(1);
    assertThat(tokenSentBy(client)).isNotEqualTo(first);
    assertThat(client.failure()).isEmpty();
  }

  @Test
  void replacesATokenThatOrderServiceRejects() {
    OrderServiceClient client = client(OidcIssuer.CLIENT_SECRET, false);
    revoked.add(tokenSentBy(client));
    advanceMinutes(1);

    assertThatThrownBy(() -> tokenSentBy(client)).hasMessageContaining("HTTP 401");
    assertThat(tokenSentBy(client)).isNotIn(revoked);
  }

  @Test
  void wrongSecretIsReportedAndNotRetriedForEveryRequest() throws IOException {
    OrderServiceClient client = client("mistyped", false);
    long before = issuer.tokenRequests();

    for (int request = 0; request < 10; request++) {
      assertThatThrownBy(() -> tokenSentBy(client))
          .hasMessageContaining("invalid_client")
          .hasMessageNotContaining("mistyped")
          .hasFieldOrPropertyWithValue("refusal", true);
    }

    assertThat(issuer.tokenRequests()).isEqualTo(before + 1);
    assertThat(new OrderServiceDiagnostic(client, mock(), mock()).run())
        .extracting(Finding::severity)
        .containsExactly(Severity.ERROR);
  }

  @Test
  void errorPageOfAProxyIsNotAMissingOrder() {
    OrderServiceClient client = client(Map.of());

    assertThatThrownBy(() -> client.get(Echo.class, TIMEOUT, "/not-routed"))
        .hasFieldOrPropertyWithValue("status", 0);
    assertThat(client.failure().orElseThrow()).contains("check notification.orders.url");
  }

  @Test
  void tokenFileIsReadForEveryRequest(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("token"), "expired\n");
    revoked.add("expired");
    OrderServiceClient client = client(Map.of("token-file", file));

    assertThatThrownBy(() -> tokenSentBy(client))
        .hasMessageContaining("token-file is expired or invalid");
    Files.writeString(file, "renewed\n");
    assertThat(tokenSentBy(client)).isEqualTo("renewed");
  }

  private OrderServiceClient client(String secret, boolean secretInBody) {
    return client(
        Map.of(
            "oauth2.token-uri",
            issuer.tokenUri(),
            "oauth2.client-secret",
            secret,
            "oauth2.resource",
            OidcIssuer.AUDIENCE,
            "oauth2.secret-in-body",
            secretInBody));
  }

  private OrderServiceClient client(Map<String, Object> settings) {
    var source = new MapConfigurationPropertySource(settings);
    source.put("url", "http://localhost:" + orders.getAddress().getPort() + "/");
    return new OrderServiceClient(
        new Binder(source).bindOrCreate("", OrderServiceSettings.class),
        new DefaultSslBundleRegistry(),
        now::get);
  }

  private void advanceMinutes(int minutes) {
    now.updateAndGet(time -> time.plus(Duration.ofMinutes(minutes)));
  }

  private static String tokenSentBy(OrderServiceClient client) {
    return client.get(Echo.class, TIMEOUT, "/orders").token();
  }

  private void echo(HttpExchange exchange) throws IOException {
    try (exchange) {
      String token = exchange.getRequestHeaders().getFirst("Authorization").replace("Bearer ", "");
      byte[] body = JsonMapper.shared().writeValueAsBytes(Map.of("token", token, "newField", 1));
      exchange.getResponseHeaders().add("Content-Type", "application/json");
      exchange.sendResponseHeaders(revoked.contains(token) ? 401 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
