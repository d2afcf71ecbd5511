package id.kabar.orders.api;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.coyote.AbstractProtocol;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.tomcat.TomcatWebServer;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;
import org.springframework.boot.web.server.Shutdown;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;

/** A real Tomcat with a graceful shutdown. Time passes only when a test advances it. */
@Tag("slow")
class ConnectionDrainTest {

  private final AtomicLong now = new AtomicLong();
  private final AtomicInteger clockReads = new AtomicInteger();
  private final CompletableFuture<Void> slowRequestArrived = new CompletableFuture<>();
  private final CompletableFuture<Void> slowRequestMayEnd = new CompletableFuture<>();
  private final ServletWebServerApplicationContext service =
      new ServletWebServerApplicationContext();

  private CompletableFuture<Void> shutdown = CompletableFuture.completedFuture(null);
  private int port;
  private Socket connection;

  @BeforeEach
  void connect() throws IOException {
    var tomcat = new TomcatServletWebServerFactory(0);
    tomcat.setAddress(InetAddress.getLoopbackAddress());
    tomcat.setShutdown(Shutdown.GRACEFUL);
    service.registerBean(TomcatServletWebServerFactory.class, () -> tomcat);
    service.registerBean(Api.class, Api::new);
    service.registerBean(ConnectionDrain.class, () -> new ConnectionDrain(this::readClock));
    service.refresh();
    port = service.getWebServer().getPort();
    connection = new Socket(InetAddress.getLoopbackAddress(), port);
    connection.setSoTimeout(60_000);
    assertThat(post("/")).contains("HTTP/1.1 204").doesNotContain("Connection: close");
    await().until(() -> clockReads.get() == 2); // at the start, and after that request
  }

  @AfterEach
  void stop() throws IOException {
    slowRequestMayEnd.complete(null);
    connection.close();
    var closed = shutdown.thenRunAsync(service::close);
    await()
        .until(
            () -> {
              pass(3000);
              return closed.isDone();
            });
    closed.join();
  }

  @Test
  void keptAliveConnectionGetsItsResponseAndTheNextConnectionIsRefused() throws IOException {
    pass(499);
    shutDown();

    assertThat(post("/")).contains("HTTP/1.1 204", "Connection: close");
    assertThat(refusesConnections()).isTrue();
  }

  @Test
  void endsHalfASecondAfterTheLastRequest() {
    shutDown();

    pass(500);

    assertThat(shutdown).succeedsWithin(1, TimeUnit.MINUTES);
  }

  @Test
  void idleServiceDoesNotWait() {
    pass(500);

    assertThat(CompletableFuture.runAsync(service::close)).succeedsWithin(1, TimeUnit.MINUTES);
  }

  @Test
  void connectionWhoseRequestWasInFlightGetsOneMoreResponse() throws IOException {
    send("/slow");
    slowRequestArrived.join();
    shutDown();
    pass(2000);
    awaitDraining();

    slowRequestMayEnd.complete(null);

    assertThat(response()).contains("HTTP/1.1 204").doesNotContain("Connection: close");
    assertThat(post("/")).contains("HTTP/1.1 204", "Connection: close");
  }

  @Test
  void gracefulShutdownTakesOverAfterThreeSeconds() throws IOException {
    send("/slow");
    slowRequestArrived.join();
    shutDown();

    pass(3000);

    var server = (TomcatWebServer) service.getWebServer();
    var protocol = (AbstractProtocol<?>) server.getTomcat().getConnector().getProtocolHandler();
    await().until(protocol::isPaused);
    slowRequestMayEnd.complete(null);
    assertThat(response()).contains("HTTP/1.1 204");
  }

  @Test
  void closingTheManagementContextLeavesTheApiOpen() throws IOException {
    var management = new ServletWebServerApplicationContext();
    var tomcat = new TomcatServletWebServerFactory(0);
    tomcat.setAddress(InetAddress.getLoopbackAddress());
    management.setParent(service);
    management.setServerNamespace("management");
    management.registerBean(TomcatServletWebServerFactory.class, () -> tomcat);
    management.refresh();

    assertThat(CompletableFuture.runAsync(management::close)).succeedsWithin(1, TimeUnit.MINUTES);

    assertThat(post("/")).contains("HTTP/1.1 204").doesNotContain("Connection: close");
  }

  private void shutDown() {
    shutdown = CompletableFuture.runAsync(service::close, Thread.ofPlatform()::start);
    awaitDraining();
  }

  /** The drain reads the clock in a loop. */
  private void awaitDraining() {
    int before = clockReads.get();
    await().until(() -> clockReads.get() > before + 4 || shutdown.isDone());
  }

  private long readClock() {
    long time = now.get();
    clockReads.incrementAndGet();
    return time;
  }

  private void pass(long millis) {
    now.addAndGet(Duration.ofMillis(millis).toNanos());
  }

  private boolean refusesConnections() throws IOException {
    try (var _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return false;
    } catch (ConnectException refused) {
      return true;
    }
  }

  private List<String> post(String path) throws IOException {
    send(path);
    return response();
  }

  private void send(String path) throws IOException {
    String request = "POST " + path + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\n\r\n";
    connection.getOutputStream().write(request.getBytes(US_ASCII));
  }

  /** The status line and the headers; empty if the server has closed the connection. */
  private List<String> response() throws IOException {
    return new BufferedReader(new InputStreamReader(connection.getInputStream(), US_ASCII))
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .map(String::strip)
        .toList();
  }

  private final class Api extends HttpServlet {

    private static final long serialVersionUID = 1;

    @Override
    protected void doPost(HttpServletRequest request, HttpServletResponse response) {
      if (request.getRequestURI().equals("/slow")) {
        slowRequestArrived.complete(null);
        slowRequestMayEnd.join();
      }
      response.setStatus(204);
    }
  }
}
