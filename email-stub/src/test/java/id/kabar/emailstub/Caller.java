package id.kabar.emailstub;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.InstantSource;
import java.util.Base64;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import wiremock.com.fasterxml.jackson.core.JsonProcessingException;
import wiremock.com.fasterxml.jackson.databind.JsonNode;

/** Calls a stub over real HTTP, as a service and as an operator do. */
class Caller implements AutoCloseable {

  private final HttpClient http = HttpClient.newHttpClient();
  private final URI address;
  private final @Nullable EmailStub stub;

  /** Of a stub that runs elsewhere. */
  Caller(int port) {
    this(port, null);
  }

  private Caller(int port, @Nullable EmailStub stub) {
    this.address = URI.create("http://127.0.0.1:" + port);
    this.stub = stub;
  }

  /** Of a stub of its own. */
  static Caller ofNewStub(InstantSource clock, String... settings) {
    String[] all =
        Stream.concat(Stream.of("--port", "0"), Stream.of(settings)).toArray(String[]::new);
    EmailStub stub = EmailStub.start(StubSettings.of(all), clock, new Random(42));
    return new Caller(stub.port(), stub);
  }

  static String email(String to) {
    return email(to, "Payment received");
  }

  static String email(String to, String subject) {
    return """
    {"from": "Kabar <shop@example.com>", "to": "%s", "subject": "%s", "text": "Thank you", "html": "<p>Thank you"}\
    """
        .formatted(to, subject);
  }

  static String emailWith(byte[] file) {
    return """
    {"to": "ann@example.com", "attachments": [{"name": "счёт.html", "contentType": "text/html", "content": "%s"}]}\
    """
        .formatted(Base64.getEncoder().encodeToString(file));
  }

  static JsonNode json(String text) {
    try {
      return Json.MAPPER.readTree(text);
    } catch (JsonProcessingException e) {
      throw new AssertionError(text, e);
    }
  }

  HttpResponse<String> send(@Nullable String key, String body)
      throws IOException, InterruptedException {
    return http.send(message(key, body).build(), BodyHandlers.ofString());
  }

  /** Returns when the response's head has arrived. */
  HttpResponse<InputStream> sendForStream(String key, String body)
      throws IOException, InterruptedException {
    return http.send(message(key, body).build(), BodyHandlers.ofInputStream());
  }

  /** Sends a whole request, and closes the connection without reading the response. */
  void sendAndHangUp(String key, String body) throws IOException {
    String request =
        String.join(
            "\r\n",
            "POST /v1/messages HTTP/1.1",
            "Host: " + address.getAuthority(),
            "Content-Type: application/json",
            "Content-Length: " + body.getBytes(UTF_8).length,
            "Idempotency-Key: " + key,
            "",
            body);
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      socket.getOutputStream().write(request.getBytes(UTF_8));
    }
  }

  HttpResponse<String> sendTraced(String traceparent, String body)
      throws IOException, InterruptedException {
    return http.send(
        message(null, body).header("traceparent", traceparent).build(), BodyHandlers.ofString());
  }

  CompletableFuture<HttpResponse<String>> sendAsync(@Nullable String key, String body) {
    return http.sendAsync(message(key, body).build(), BodyHandlers.ofString());
  }

  HttpResponse<String> call(String method, String path, String body)
      throws IOException, InterruptedException {
    return http.send(
        HttpRequest.newBuilder(address.resolve(path))
            .method(method, BodyPublishers.ofString(body))
            .build(),
        BodyHandlers.ofString());
  }

  /** Quotes may be single ones. */
  void givenFault(String fault) throws IOException, InterruptedException {
    HttpResponse<String> answer = call("PUT", "/__admin/faults", fault.replace('\'', '"'));
    if (answer.statusCode() != 200) {
      throw new AssertionError(answer.body());
    }
  }

  void noFault() throws IOException, InterruptedException {
    call("DELETE", "/__admin/faults", "");
  }

  void emptyInbox() throws IOException, InterruptedException {
    call("DELETE", "/__admin/inbox", "");
  }

  JsonNode inbox() throws IOException, InterruptedException {
    return inbox("");
  }

  JsonNode inbox(String query) throws IOException, InterruptedException {
    return json(call("GET", "/__admin/inbox" + query, "").body());
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, UTF_8);
  }

  private HttpRequest.Builder message(@Nullable String key, String body) {
    HttpRequest.Builder message =
        HttpRequest.newBuilder(address.resolve("/v1/messages"))
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString(body));
    return key == null ? message : message.header("Idempotency-Key", key);
  }

  @Override
  public void close() {
    http.shutdownNow(); // close() would wait for calls that a fault still delays
    if (stub != null) {
      stub.close();
    }
  }
}
