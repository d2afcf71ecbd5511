package id.kabar.containertests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import id.kabar.localstack.servers.Ports;
import id.kabar.oneserver.Addresses;
import id.kabar.oneserver.NewServer;
import id.kabar.oneserver.Release;
import id.kabar.serviceclient.Programs;
import id.kabar.testservers.ExternalProgram;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Caddyfile of {@code kabar init} in a real Caddy, before servers that echo what they get. */
@Tag("slow")
class ReverseProxyTest {

  private static final String PAGE = "kabar.localhost";
  private static final String API = "api." + PAGE;
  private static final int PORT = Ports.free();
  private static final List<AutoCloseable> servers = new ArrayList<>();

  @TempDir static Path folder;

  @BeforeAll
  static void startCaddy() throws IOException {
    String caddy = ExternalProgram.require("caddy").toString();
    var addresses = new Addresses(echo("orders"), echo("operators"), echo("webhooks"), PAGE);
    new NewServer(folder.resolve("server"), addresses, Release.running()).write(Map.of());
    // Only loopback, and certificates of a temporary CA that nothing else trusts.
    Files.writeString(
        folder.resolve("Caddyfile"),
        """
        {
          admin off
          default_bind 127.0.0.1
          https_port %s
          auto_https disable_redirects
          local_certs
          skip_install_trust
        }
        import server/Caddyfile
        """
            .formatted(PORT));
    var command = new ProcessBuilder(caddy, "run", "--config", "Caddyfile");
    command.environment().put("XDG_DATA_HOME", folder.toString());
    command.environment().put("XDG_CONFIG_HOME", folder.toString());
    Path log = folder.resolve("caddy.log");
    Process process =
        command
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    servers.add(() -> process.destroyForcibly().waitFor());
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () ->
                assertThat(List.of(curl(PAGE, "/"), curl(API, "/")))
                    .as(Files.readString(log))
                    .allMatch(response -> response.startsWith("200")));
  }

  @AfterAll
  static void stopServers() throws Exception {
    for (AutoCloseable server : servers) {
      server.close();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "kabar.localhost, /orders/1, 200 operators",
    "kabar.localhost, /actuator/prometheus, 404",
    "kabar.localhost, /actuator/health, 200 operators",
    "kabar.localhost, /actuator/health/db, 404",
    "kabar.localhost, /actuator/health/../prometheus, 404",
    "kabar.localhost, //actuator/prometheus, 404",
    "kabar.localhost, /%61ctuator/prometheus, 404",
    "kabar.localhost, /orders/../actuator/prometheus, 404",
    "api.kabar.localhost, /orders/1, 200 orders",
    "api.kabar.localhost, /webhooks/resend, 200 webhooks",
    "api.kabar.localhost, /swagger-ui/index.html, 404",
    "api.kabar.localhost, /actuator/health, 404"
  })
  void exposesOnlyThePageItsHealthTheApiAndTheWebhooks(String host, String path, String response) {
    assertThat(curl(host, path)).startsWith(response);
  }

  @Test
  void reportsTheRealClientAndHttpsWhateverTheClientClaims() {
    assertThat(curl(PAGE, "/", "-H", "X-Forwarded-For: 192.0.2.1", "-H", "X-Forwarded-Proto: http"))
        .contains("for=127.0.0.1 proto=https host=" + PAGE + ":" + PORT);
  }

  @Test
  void ordersApiGetsKeysButNoOperatorPassword() {
    assertThat(curl(API, "/orders", "-H", "Authorization: Bearer key")).contains("auth=Bearer key");
    assertThat(curl(API, "/erasures", "-H", "Authorization: basic YTpi")).contains("auth=none");
    assertThat(curl(API, "/webhooks/postmark", "--user", "a:b")).contains("auth=Basic YTpi");
    assertThat(curl(PAGE, "/me", "--user", "a:b")).contains("auth=Basic YTpi");
  }

  @Test
  void passesBodiesOfUpToElevenMebibytes() throws IOException {
    int limit = 11 * 1024 * 1024;
    Files.write(folder.resolve("largest"), new byte[limit]);
    Files.write(folder.resolve("larger"), new byte[limit + 1]);

    assertThat(curl(API, "/emails", "--data-binary", "@largest")).contains("bytes=" + limit);
    // Caddy 2.6 reports the limit as 502.
    assertThat(curl(API, "/emails", "--data-binary", "@larger")).matches("(413|502) ");
  }

  /** Returns the status and the body. */
  private static String curl(String host, String path, String... options) {
    List<String> command = new ArrayList<>(List.of(ExternalProgram.require("curl").toString()));
    command.addAll(
        List.of(
            "--silent", "--path-as-is", "--noproxy", "*", "--write-out", "%{stderr}%{http_code} "));
    command.addAll(List.of("--cacert", "caddy/pki/authorities/local/root.crt"));
    command.addAll(List.of("--resolve", "%s:%s:127.0.0.1".formatted(host, PORT)));
    command.addAll(List.of(options));
    command.add("https://%s:%s%s".formatted(host, PORT, path));
    Programs.Result result = Programs.run(folder, command);
    return result.errors() + result.output();
  }

  private static int echo(String name) throws IOException {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            var headers = exchange.getRequestHeaders();
            String text =
                "%s for=%s proto=%s host=%s auth=%s bytes=%s"
                    .formatted(
                        name,
                        headers.getFirst("X-Forwarded-For"),
                        headers.getFirst("X-Forwarded-Proto"),
                        headers.getFirst("Host"),
                        headers.getFirst("Authorization"),
                        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream()));
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(text.getBytes(UTF_8));
          }
        });
    server.start();
    servers.add(() -> server.stop(0));
    return server.getAddress().getPort();
  }
}
