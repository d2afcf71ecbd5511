package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import id.kabar.testservers.EndlessServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.web.client.RestClient;

/** The client of the providers' APIs, of order-service and of token issuers. */
class ResponseLimitsTest {

  private static final String OK = "HTTP/1.1 200 OK\r\n";
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final RestClient client =
      RestClient.builder().requestFactory(HttpApi.requests(TIMEOUT, TIMEOUT, 1)).build();

  @ParameterizedTest
  @CsvSource({
    "'A: ', a, line length",
    "'', A: a~, header count",
    "~, a, exceeds 16384 KiB",
    "Transfer-Encoding: chunked~~, 10~0123456789abcdef~, exceeds 16384 KiB"
  })
  void endlessResponseFails(String start, String repeated, String limit) throws IOException {
    try (var server =
        new EndlessServer(OK + start.replace("~", "\r\n"), repeated.replace("~", "\r\n"))) {
      assertThatThrownBy(() -> request(server.port()).retrieve().body(byte[].class))
          .hasStackTraceContaining(limit);
      await().until(() -> server.hangUps() == 1);
    }
  }

  @Test
  void unreadRestOfAnEndlessBodyIsNotAwaited() throws IOException {
    try (var server = new EndlessServer(OK + "\r\n", "a")) {
      Integer first = request(server.port()).exchange((_, response) -> response.getBody().read());

      assertThat(first).isEqualTo((int) 'a');
      await().until(() -> server.hangUps() == 1);
    }
  }

  @Test
  void connectionIsReusedWhetherOrNotItsBodyWasRead() throws IOException {
    Set<Integer> clients = ConcurrentHashMap.newKeySet();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            clients.add(exchange.getRemoteAddress().getPort());
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(new byte[100]);
          }
        });
    server.start();
    try {
      for (int read : new int[] {100, 1, 0, 101, 100}) {
        request(server.getAddress().getPort())
            .exchange((_, response) -> response.getBody().readNBytes(read));
      }
    } finally {
      server.stop(0);
    }

    assertThat(clients).hasSize(1);
  }

  private RestClient.RequestHeadersSpec<?> request(int port) {
    return client.get().uri("http://127.0.0.1:" + port);
  }
}
