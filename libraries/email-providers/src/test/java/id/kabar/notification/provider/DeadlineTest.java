package id.kabar.notification.provider;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class DeadlineTest {

  @Test
  void closesTheSocketOfACallFromAPlatformThread() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var socket = new Socket(silent.getInetAddress(), silent.getLocalPort())) {
      socket.setSoTimeout(30_000);

      assertThatThrownBy(() -> Deadline.within(Duration.ofMillis(10), () -> read(socket)))
          .isInstanceOf(UncheckedIOException.class)
          .hasCauseInstanceOf(SocketException.class);
    }
  }

  private static int read(Socket socket) {
    try {
      return socket.getInputStream().read();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
