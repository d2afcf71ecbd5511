package id.kabar.emailstub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the stub reports of emails that it has accepted. */
class WebhooksTest {

  private record Heard(String id, String signature, String body) {}

  private final BlockingQueue<Heard> heard = new LinkedBlockingQueue<>();
  private volatile int answer = 204;
  private HttpServer shop;
  private Caller caller;

  @BeforeEach
  void start() throws IOException {
    shop = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    shop.createContext("/webhooks/email", this::take);
    shop.start();
    String url = "http://127.0.0.1:" + shop.getAddress().getPort() + "/webhooks/email";
    caller = Caller.ofNewStub(InstantSource.system(), "--webhook-url", url);
  }

  private void take(HttpExchange exchange) throws IOException {
    int status = answer; // before the test hears of it, and changes it
    try (exchange) {
      heard.add(
          new Heard(
              exchange.getRequestHeaders().getFirst("webhook-id"),
              exchange.getRequestHeaders().getFirst("webhook-signature"),
              new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
      exchange.sendResponseHeaders(status, -1);
    }
  }

  @AfterEach
  void stop() {
    caller.close();
    shop.stop(0);
  }

  private Heard next() throws InterruptedException {
    Heard next = heard.poll(1, TimeUnit.MINUTES);
    assertThat(next).as("a report within a minute").isNotNull();
    return next;
  }

  @Test
  void addressDecidesWhatBecomesOfAnEmail() throws Exception {
    caller.send("a", Caller.email("ann@example.com"));
    Heard delivered = next();
    assertThat(delivered.body())
        .contains("\"email.delivered\"", caller.inbox().at("/messages/0/id").asText());
    assertThat(delivered.signature()).startsWith("v1,");

    caller.send("b", Caller.email("bounced+order@example.com"));
    assertThat(next().body()).contains("\"email.bounced\"", "Permanent");
    caller.send("c", Caller.email("delayed@example.com"));
    assertThat(next().body()).contains("email.delivery_delayed");
    assertThat(next().body()).contains("email.delivered");
  }

  @Test
  void reportThatNobodyTakesComesAgainUnderItsId() throws Exception {
    answer = 500;
    caller.send("a", Caller.email("ann@example.com"));
    Heard first = next();
    answer = 204;

    assertThat(next().id()).isEqualTo(first.id());
  }

  @Test
  void faultsOfReportsAreSwitchedOn() throws Exception {
    caller.call("PUT", "/__admin/webhooks", "[\"twice\", \"disordered\", \"forged\"]");
    caller.send("a", Caller.email("complained@example.com"));

    List<Heard> all = List.of(next(), next(), next(), next(), next(), next());

    assertThat(all.getFirst().body()).as("forged").contains("email.bounced");
    assertThat(all.get(1).body()).contains("email.complained");
    assertThat(all.stream().map(Heard::id).distinct()).as("two reports, two forged").hasSize(4);
    assertThat(caller.call("PUT", "/__admin/webhooks", "[\"lost\"]").statusCode()).isEqualTo(400);
    assertThat(caller.call("GET", "/__admin/webhooks", "").body()).contains("TWICE");
  }
}
