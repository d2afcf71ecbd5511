package id.kabar.orders.shopoutbox.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import id.kabar.localstack.servers.Ports;
import id.kabar.orders.shopoutbox.reading.ShopOutboxContract;
import id.kabar.support.link.Forwarder;
import id.kabar.support.link.HostLink;
import id.kabar.testservers.Database;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The real driver, and a server that sends a few bytes and hangs up. */
class HandshakeLimitTest {

  @AutoClose private final ServerSocket server;

  private final AtomicInteger connections = new AtomicInteger();
  private String driver = "mysql";
  private String parameters = "sslMode=verify-full";
  private long now;
  private final HandshakeLimit limit = new HandshakeLimit(() -> now);

  HandshakeLimitTest() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"));
  }

  @Test
  void brokenHandshakesSlowDownAndStop() {
    respondWith("J\0\0\0\n8.4");

    assertThat(attempts(60, Duration.ofSeconds(1))).containsOnly(Fault.Kind.UNAVAILABLE);
    assertThat(connections).hasValue(4);
    assertThat(attempts(200, Duration.ofDays(1))).endsWith(Fault.Kind.STOPPED);
    assertThat(connections).hasValue(HandshakeLimit.MAX_FAILURES);
  }

  @Test
  void proxyWithoutAServerIsRetriedWithoutLimit() {
    respondWith("");

    assertThat(attempts(30, Duration.ZERO)).containsOnly(Fault.Kind.UNAVAILABLE);
    assertThat(connections).hasValue(30);
  }

  @Test
  void silentServerIsRetriedSlowlyWithoutLimit() {
    parameters = "connectTimeout=40";
    attempts(2 * HandshakeLimit.MAX_FAILURES, Duration.ZERO);
    parameters = "connectTimeout=5000";
    respondWith("\22\0\0\0\377\151\4Host is blocked");

    assertThat(attempts(1, Duration.ZERO)).containsExactly(Fault.Kind.UNAVAILABLE);
    assertThat(attempts(1, Duration.ofSeconds(5))).containsExactly(Fault.Kind.HOST_BLOCKED);
  }

  @Test
  void closedPortIsRetriedWithoutLimit() throws IOException {
    server.close();

    assertThat(attempts(30, Duration.ofDays(1))).containsOnly(Fault.Kind.UNAVAILABLE);
  }

  @Test
  void blockedHostIsNamedAndRetriedWithoutLimit() {
    respondWith("\22\0\0\0\377\151\4Host is blocked"); // error 1129

    assertThat(attempts(30, Duration.ZERO)).containsOnly(Fault.Kind.HOST_BLOCKED);
    assertThat(connections).hasValue(30);
  }

  @Test
  void rejectedLoginSlowsDownToMinutesWithoutLimit() {
    respondWith("\20\0\0\0\377\25\4Access denied"); // error 1045

    assertThat(attempts(3600, Duration.ofSeconds(1))).containsOnly(Fault.Kind.LOGIN_REJECTED);
    assertThat(connections).hasValue(17);
    assertThat(attempts(30, Duration.ofMinutes(5))).containsOnly(Fault.Kind.LOGIN_REJECTED);
    assertThat(connections).hasValue(47);
  }

  @Test
  void missingAuthenticationPluginIsARejectedLogin() {
    respondWith("\27\0\0\0\377\364\5Plugin is not loaded"); // error 1524

    assertThat(attempts(60, Duration.ofSeconds(1))).containsOnly(Fault.Kind.LOGIN_REJECTED);
    assertThat(connections).hasValue(4);
    assertThat(attempt().fix()).contains("caching_sha2_password");
  }

  @ParameterizedTest
  @ValueSource(strings = {"mysql", "postgresql"})
  void closedPortNamesTheListeningAddress(String name) throws IOException {
    driver = name;
    server.close();

    assertThat(attempt().fix()).contains("bind-address", "listen_addresses", "use the host link");
  }

  @ParameterizedTest
  @CsvSource({"mysql,", "mysql, sslMode=trust", "postgresql,", "postgresql, sslmode=require"})
  void namesWhatTheHostLinkCannotReachAndRetriesWithoutLimit(
      String name, String tls, @TempDir Path folder) throws IOException {
    driver = name;
    parameters = tls == null ? "" : tls;
    server.close();
    HostLink.listen(server.getLocalPort(), folder.resolve("socket"));
    assertThat(attempt().cause()).contains("host-link does not run");

    try (var _ = new Forwarder(folder.resolve("socket"), Ports.free())) {
      assertThat(attempts(20, Duration.ZERO)).containsOnly(Fault.Kind.UNAVAILABLE);
      assertThat(attempt().cause()).contains("Connection refused", "the host's localhost");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Tenant or user not found",
        "(ENOTFOUND) tenant/user kabar.sslproject not found",
        "(ENOIDENTIFIER) no tenant identifier provided (external_id or sni_hostname required)"
      })
  void unknownTenantOfSupabaseIsARejectedLogin(String message) {
    respondWithInternalError(message);

    assertThat(attempts(60, Duration.ofSeconds(1))).containsOnly(Fault.Kind.LOGIN_REJECTED);
    assertThat(connections).hasValue(4);
    assertThat(attempt().toString()).contains(message, "kabar.PROJECT");
  }

  @Test
  void unknownFailureToConnectDoesNotBlameTheTable() {
    respondWithInternalError("Max client connections reached");

    assertThat(attempt().toString())
        .contains("Max client", "orders.shop-outbox.url")
        .doesNotContain("binlog_format", "kabar_outbox");
  }

  private void respondWithInternalError(String message) {
    driver = "postgresql";
    parameters = "sslmode=disable";
    String fields = "SFATAL\0CXX000\0M" + message + "\0\0";
    respondWith("E\0\0\0" + (char) (fields.length() + 4) + fields);
  }

  private void respondWith(String bytes) {
    Thread.startVirtualThread(
        new FutureTask<>(
            () -> {
              while (true) { // until the server is closed
                try (Socket client = server.accept()) {
                  connections.incrementAndGet();
                  if (driver.equals("postgresql")) {
                    var startup = new DataInputStream(client.getInputStream());
                    startup.skipNBytes(startup.readInt() - 4L);
                  }
                  client.getOutputStream().write(bytes.getBytes(ISO_8859_1));
                }
              }
            }));
  }

  private Fault attempt() {
    String url = "jdbc:" + driver + "://127.0.0.1:" + server.getLocalPort() + "/shop?" + parameters;
    ShopOutboxSettings settings = ShopOutboxContract.settings(new Database(url, "kabar", "kabar"));
    return Fault.of(catchThrowable(() -> limit.connect(settings)));
  }

  private List<Fault.Kind> attempts(int count, Duration interval) {
    return Stream.generate(
            () -> {
              now += interval.toNanos();
              return attempt().kind();
            })
        .limit(count)
        .toList();
  }
}
