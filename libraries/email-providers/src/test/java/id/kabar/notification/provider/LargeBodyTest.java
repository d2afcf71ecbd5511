package id.kabar.notification.provider;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import id.kabar.testservers.ProviderContext;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** The ways in which the upload of a large body can end early. */
class LargeBodyTest {

  /** Larger than the buffers of both sockets. */
  private static final Map<String, byte[]> BODY = Map.of("content", new byte[12_000_000]);

  private static final int LENGTH = "{\"content\":\"\"}".length() + 16_000_000;
  private static final String CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n";
  private static final String OK = "HTTP/1.1 200 \r\nContent-Length: 0\r\n\r\n";

  @AutoClose
  private static final ConfigurableApplicationContext CONTEXT =
      ProviderContext.start("http://127.0.0.1");

  @AutoClose private final ServerSocket server;
  private final AtomicBoolean begun = new AtomicBoolean();

  LargeBodyTest() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  void receivesTheRejectionOfAServerThatDoesNotReadTheBody() throws Exception {
    var served = serve("HTTP/1.1 413 \r\nContent-Length: 0\r\nConnection: close\r\n\r\n", 0);

    FailureReport failure = submit(() -> begun.set(true)).failure();

    assertThat(FailureClassifier.classify(failure)).isEqualTo(FailureKind.RECIPIENT);
    assertThat(failure.describe()).contains("too large");
    assertThat(begun).isFalse();
    assertThat(served.get()).isZero();
  }

  @Test
  void successBeforeTheBodyIsNotAnAcceptedEmail() throws Exception {
    var served = serve(OK, LENGTH);

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> submit(() -> begun.set(true)));

    assertThat(notSent).hasMessageContaining("HTTP 200 before");
    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.UNAVAILABLE);
    assertThat(begun).isFalse();
    assertThat(served.get()).isZero();
  }

  @Test
  void repeatsWithoutTheExpectationThatAProxyRejects() throws Exception {
    var rejected = serve("HTTP/1.1 417 \r\nContent-Length: 0\r\n\r\n", LENGTH);
    var accepted =
        new FutureTask<>(
            () -> {
              rejected.get();
              try (Socket client = server.accept();
                  BufferedReader in = reader(client)) {
                List<String> head = head(in);
                assertThat(skip(in, LENGTH)).isEqualTo(LENGTH);
                client.getOutputStream().write(OK.getBytes(ISO_8859_1));
                return head;
              }
            });
    Thread.ofVirtual().start(accepted);

    assertThat(submit(() -> begun.set(true)).status()).isEqualTo(200);

    assertThat(rejected.get()).isZero();
    assertThat(accepted.get()).noneMatch(line -> line.startsWith("Expect"));
    assertThat(begun).isTrue();
  }

  @Test
  void connectionLostDuringTheUploadIsNotAnUnknownOutcome() throws Exception {
    var served = serve(CONTINUE, 1_000);

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> submit(() -> begun.set(true)));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.UNAVAILABLE);
    assertThat(begun).isFalse();
    assertThat(served.get()).isEqualTo(1_000);
  }

  @Test
  void connectionLostAfterTheUploadIsAnUnknownOutcome() throws Exception {
    var served = serve(CONTINUE, LENGTH);

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> submit(() -> begun.set(true)));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.UNKNOWN);
    assertThat(begun).isTrue();
    assertThat(served.get()).isEqualTo(LENGTH);
  }

  @Test
  void deniedHandoverLeavesTheBodyIncomplete() throws Exception {
    var denied = new HandoverDenied("The claim was lost", null);
    var served = serve(CONTINUE, LENGTH);

    assertThatThrownBy(
            () ->
                submit(
                    () -> {
                      throw denied;
                    }))
        .isSameAs(denied);

    assertThat(served.get()).isBetween(1, LENGTH - 1);
  }

  private ApiResponse submit(Handover handover) {
    URI url = URI.create("http://127.0.0.1:" + server.getLocalPort());
    return CONTEXT.getBean(HttpApi.class).submit(url, _ -> {}, BODY, handover);
  }

  /** Responds to the headers, reads at most this much of the body, and closes the connection. */
  private Future<Integer> serve(String response, int bytes) {
    var task =
        new FutureTask<>(
            () -> {
              try (Socket client = server.accept();
                  BufferedReader in = reader(client)) {
                assertThat(head(in)).contains("Expect: 100-continue", "Content-Length: " + LENGTH);
                client.getOutputStream().write(response.getBytes(ISO_8859_1));
                return skip(in, bytes);
              }
            });
    Thread.ofVirtual().start(task);
    return task;
  }

  private static BufferedReader reader(Socket client) throws IOException {
    return new BufferedReader(new InputStreamReader(client.getInputStream(), ISO_8859_1));
  }

  private static List<String> head(BufferedReader in) {
    return in.lines().takeWhile(line -> !line.isEmpty()).toList();
  }

  private static int skip(BufferedReader in, int bytes) throws IOException {
    char[] buffer = new char[8_192];
    int total = 0;
    try {
      for (int read = 0; read >= 0 && total < bytes; total += Math.max(0, read)) {
        read = in.read(buffer, 0, Math.min(buffer.length, bytes - total));
      }
    } catch (SocketException e) {
      assertThat(e).hasMessageContaining("reset");
    }
    return total;
  }
}
