package id.kabar.relay.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PromptSocketFactoryTest {

  private ServerSocket server;
  private Socket here;
  private Socket there;

  @BeforeEach
  void connect() throws IOException {
    server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    here = new PromptSocketFactory().createSocket();
    here.connect(server.getLocalSocketAddress());
    there = server.accept();
  }

  @AfterEach
  void close() throws IOException {
    here.close();
    there.close();
    server.close();
  }

  @Test
  void shortestTimeoutDoesNotWait() throws IOException {
    here.setSoTimeout(1);
    assertThatThrownBy(() -> here.getInputStream().read(new byte[8]))
        .isInstanceOf(SocketTimeoutException.class)
        .hasMessage("No data available");
  }

  @Test
  void longerTimeoutWaitsForData() throws IOException {
    here.setSoTimeout(30_000);
    Thread.ofVirtual().start(this::send);
    assertThat(here.getInputStream().readNBytes(2)).containsExactly(4, 2);
  }

  @Test
  void shortestTimeoutReturnsAvailableData() throws IOException {
    here.setSoTimeout(30_000);
    send();
    assertThat(here.getInputStream().read(new byte[1])).isOne();
    here.setSoTimeout(1);

    // The JDK times out without reading if the thread is preempted for the millisecond.
    await()
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsMatching(e -> "Read timed out".equals(e.getMessage()))
        .untilAsserted(() -> assertThat(here.getInputStream().read(new byte[8])).isOne());
  }

  private void send() {
    try {
      there.getOutputStream().write(new byte[] {4, 2});
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }
}
