package id.kabar.faulttesting.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A proxy to a server that answers each byte by the next one. */
class TcpProxyTest {

  private static final int SOON = 400;
  private static final int IN_TIME = 5_000;

  private ServerSocket server;
  private TcpProxy proxy;

  @BeforeEach
  void serve() throws IOException {
    server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    proxy = TcpProxy.to(server.getLocalPort());
    Thread.ofVirtual().start(this::answerAll);
  }

  @AfterEach
  void end() throws IOException {
    proxy.close();
    server.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"DROP", "ONE_WAY"})
  void whatIsHeldBackComesOnceTheWireIsWhole(TcpProxy.Condition condition) throws IOException {
    try (Socket before = call()) {
      assertThat(ask(before, 1, IN_TIME)).isEqualTo(2);
      proxy.become(condition);
      try (Socket now = call()) { // which is not told either
        assertThatThrownBy(() -> ask(before, 5, SOON)).isInstanceOf(SocketTimeoutException.class);
        assertThatThrownBy(() -> ask(now, 7, SOON)).isInstanceOf(SocketTimeoutException.class);
        proxy.become(TcpProxy.Condition.WHOLE);
        assertThat(answer(before, IN_TIME)).isEqualTo(6);
        assertThat(answer(now, IN_TIME)).isEqualTo(8);
      }
    }
  }

  @Test
  void slowWireCarriesAllLate() throws IOException {
    try (Socket caller = call()) {
      proxy.become(TcpProxy.Condition.DELAY);
      long begun = System.nanoTime();
      assertThat(ask(caller, 1, IN_TIME)).isEqualTo(2);
      assertThat((System.nanoTime() - begun) / 1_000_000).isGreaterThan(1_900);
    }
  }

  @Test
  void halfOpenConnectionIsSilentAndThenReset() throws IOException {
    try (Socket caller = call()) {
      assertThat(ask(caller, 1, IN_TIME)).isEqualTo(2);
      proxy.become(TcpProxy.Condition.HALF_OPEN);
      assertThatThrownBy(() -> ask(caller, 1, SOON)).isInstanceOf(SocketTimeoutException.class);
      proxy.become(TcpProxy.Condition.WHOLE);
      assertThatThrownBy(() -> requireAnswer(caller)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void resetEndsTheConnectionsThereAreAndThoseToCome() throws IOException {
    try (Socket caller = call()) {
      assertThat(ask(caller, 1, IN_TIME)).isEqualTo(2);
      proxy.become(TcpProxy.Condition.RESET);
      assertThatThrownBy(() -> requireAnswer(caller)).isInstanceOf(IOException.class);
    }
    try (Socket caller = call()) {
      assertThatThrownBy(() -> requireAnswer(caller)).isInstanceOf(IOException.class);
    }
    proxy.become(TcpProxy.Condition.WHOLE);
    try (Socket caller = call()) {
      assertThat(ask(caller, 3, IN_TIME)).isEqualTo(4);
    }
  }

  private Socket call() throws IOException {
    return new Socket(InetAddress.getLoopbackAddress(), proxy.port());
  }

  private static int ask(Socket caller, int question, int patience) throws IOException {
    caller.getOutputStream().write(question);
    return answer(caller, patience);
  }

  private static int answer(Socket caller, int patience) throws IOException {
    caller.setSoTimeout(patience);
    return caller.getInputStream().read();
  }

  private static void requireAnswer(Socket caller) throws IOException {
    if (ask(caller, 1, IN_TIME) < 0) {
      throw new IOException("the connection has ended");
    }
  }

  private void answerAll() {
    while (!server.isClosed()) {
      try {
        Socket caller = server.accept();
        Thread.ofVirtual().start(() -> answerOne(caller));
      } catch (IOException e) {
        return;
      }
    }
  }

  private static void answerOne(Socket caller) {
    try (caller) {
      for (int read = caller.getInputStream().read();
          read >= 0;
          read = caller.getInputStream().read()) {
        caller.getOutputStream().write(read + 1);
      }
    } catch (IOException e) {
      return; // the caller has gone
    }
  }
}
