package id.kabar.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectionSocketTest {
  @ParameterizedTest
  @CsvSource({"false, 0", "true, 10000"})
  void bodyLeavesOnlyWhenItIsFlushed(boolean flushed, int received) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new ConnectionSocket().createSocket()) {
      client.connect(server.getLocalSocketAddress());
      OutputStream out = client.getOutputStream();

      out.write(new byte[10_000]);
      if (flushed) {
        out.flush();
      }
      client.shutdownOutput();

      try (Socket accepted = server.accept()) {
        assertThat(accepted.getInputStream().readAllBytes().length).isEqualTo(received);
      }
    }
  }
}
