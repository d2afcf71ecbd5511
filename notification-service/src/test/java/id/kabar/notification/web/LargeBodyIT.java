package id.kabar.notification.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithWebhooks;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No request makes the service hold a large body in memory. */
class LargeBodyIT extends ServiceWithWebhooks {

  private static final int ANNOUNCED = 60_000_000;
  private static final String START = "{\"reason\":\"" + "x".repeat(2_100_000);

  @Test
  void clientThatUploadsEverythingReceivesTheProblem() {
    var response = post("/provider/pause", START + "x".repeat(10_000_000) + "\"}");

    assertThat(response.status()).isEqualTo(413);
    assertThat(response.text()).contains("problems/body-too-large", "2097152 bytes");
    assertThat(sending.refresh().reason()).isNull();
  }

  @Test
  void erasureHasItsOwnLimitForTheKeptIds() {
    String kept =
        IntStream.range(0, 100_000)
            .mapToObj(n -> "\"" + new UUID(1, n) + "\"")
            .collect(joining(","));
    String erasure = "{\"addresses\":[\"kept@example.com\"],\"kept\":[" + kept + "]}";

    assertThat(post("/erasures", erasure).status()).isEqualTo(200);
    assertThat(post("/erasures", " ".repeat(32 * 1024 * 1024) + "{}").status()).isEqualTo(413);
  }

  /** The rest of the body never arrives, so a service that reads on never responds. */
  @ParameterizedTest
  @CsvSource({
    "POST, /provider/pause, json, false, 413",
    "POST, /provider/pause, json, true, 413",
    "POST, /email/preview, json, true, 413",
    "POST, /login, x-www-form-urlencoded, false, 413",
    "PUT, /provider/pause, x-www-form-urlencoded, false, 405",
    "POST, /webhooks/email, json, true, 413",
    "PUT, /webhooks/email, x-www-form-urlencoded, true, 403"
  })
  void respondsBeforeTheEndOfTheBody(
      String method, String path, String type, boolean chunked, int status) throws IOException {
    String head =
        String.join(
            "\r\n",
            method + " " + path + " HTTP/1.1",
            "Host: localhost",
            "Authorization: " + operator().headers().get("Authorization"),
            "Content-Type: application/" + type,
            chunked ? "Transfer-Encoding: chunked" : "Content-Length: " + ANNOUNCED,
            "",
            chunked ? Integer.toHexString(ANNOUNCED) + "\r\n" : "");
    try (var socket =
        new Socket("localhost", path.startsWith("/webhooks") ? webhookPort().getPort() : port)) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write((head + START).getBytes(UTF_8));

      assertThat(
              new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8)).readLine())
          .startsWith("HTTP/1.1 " + status);
    }
  }
}
