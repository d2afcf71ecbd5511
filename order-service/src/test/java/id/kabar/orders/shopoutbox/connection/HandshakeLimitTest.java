package id.kabar.orders.shopoutbox.connection;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import id.kabar.orders.shopoutbox.reading.ShopOutboxContract;
import id.kabar.testservers.Database;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The real driver, and a server that sends a few bytes and hangs up. */
class HandshakeLimitTest {

  @AutoClose private final ServerSocket server;

  private final AtomicInteger connections = new AtomicInteger();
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

  private void respondWith(String bytes) {
    Thread.startVirtualThread(
        new FutureTask<>(
            () -> {
              while (true) { // until the server is closed
                try (Socket client = server.accept()) {
                  connections.incrementAndGet();
                  client.getOutputStream().write(bytes.getBytes(ISO_8859_1));
                }
              }
            }));
  }

  private List<Fault.Kind> attempts(int count, Duration interval) {
    String url = "jdbc:mysql://127.0.0.1:" + server.getLocalPort() + "/shop?" + parameters;
    ShopOutboxSettings settings = ShopOutboxContract.settings(new Database(url, "kabar", "kabar"));
    return Stream.generate(
            () -> {
              now += interval.toNanos();
              return Fault.of(catchThrowable(() -> limit.connect(settings))).kind();
            })
        .limit(count)
        .toList();
  }
}
