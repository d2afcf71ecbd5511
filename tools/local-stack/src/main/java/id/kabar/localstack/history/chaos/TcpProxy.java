package id.kabar.localstack.history.chaos;

import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServerFailed;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A TCP connection's way between two processes of this machine, and what can befall it. TCP itself
 * loses no byte: what is dropped is sent again, so here it stands still until the proxy is whole.
 */
final class TcpProxy implements AutoCloseable {

  /** What befalls the connections, those there are and those to come. */
  enum Condition {
    WHOLE,
    /** Nothing comes through, and nobody is told. */
    DROP,
    /** Everything comes through a second later. */
    DELAY,
    /** Questions come through, answers do not. */
    ONE_WAY,
    /** The called side has forgotten the connections; the caller hears of it once all is whole. */
    HALF_OPEN,
    /** All connections are reset, new ones at once. */
    RESET;

    static final List<Condition> BROKEN = List.of(DROP, DELAY, ONE_WAY, HALF_OPEN, RESET);
  }

  private record Connection(Socket caller, Socket called) {

    private void reset() {
      try {
        caller.setSoLinger(true, 0); // a reset, not an orderly end
      } catch (IOException closedAlready) {
        return;
      } finally {
        end(called);
        end(caller);
      }
    }
  }

  private final ServerSocket listener;
  private final int target;
  private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
  private volatile Condition condition = Condition.WHOLE;

  private TcpProxy(ServerSocket listener, int target) {
    this.listener = listener;
    this.target = target;
  }

  /** Whoever connects to the proxy's port talks to the target, on loopback both. */
  static TcpProxy to(int target) {
    try {
      TcpProxy proxy =
          new TcpProxy(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), target);
      Thread.ofVirtual().start(proxy::accept);
      return proxy;
    } catch (IOException e) {
      throw new ServerFailed("no port for a proxy: " + e.getMessage(), e);
    }
  }

  int port() {
    return listener.getLocalPort();
  }

  void become(Condition now) {
    condition = now;
    if (now == Condition.RESET) {
      connections.forEach(Connection::reset);
    } else if (now == Condition.HALF_OPEN) {
      connections.forEach(connection -> end(connection.called()));
    }
  }

  @Override
  public void close() {
    end(listener);
    become(Condition.RESET);
  }

  private void accept() {
    while (true) {
      try {
        Socket caller = listener.accept();
        Thread.ofVirtual().start(() -> serve(new Connection(caller, new Socket())));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private void serve(Connection connection) {
    Socket caller = connection.caller();
    Socket called = connection.called();
    connections.add(connection);
    try {
      if (awaitPassage(true) != Condition.RESET) {
        caller.setTcpNoDelay(true);
        called.setTcpNoDelay(true);
        called.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target), 2_000);
        var answers =
            CompletableFuture.runAsync(
                () -> pump(called, caller, connection, false), Thread::startVirtualThread);
        pump(caller, called, connection, true);
        answers.join();
      }
    } catch (IOException refused) {
      // Nobody is there: the caller sees it by the reset below.
    } finally {
      connection.reset();
      connections.remove(connection);
    }
  }

  private void pump(Socket from, Socket to, Connection connection, boolean question) {
    byte[] buffer = new byte[16 * 1024];
    try {
      int read;
      while ((read = from.getInputStream().read(buffer)) >= 0) {
        awaitPassage(question);
        to.getOutputStream().write(buffer, 0, read);
      }
      awaitPassage(question);
      to.shutdownOutput();
    } catch (IOException broken) {
      awaitPassage(question); // the other side hears of it no sooner than of anything else
      connection.reset();
    }
  }

  /** Returns when a byte of this direction may go on, and under which condition. */
  private Condition awaitPassage(boolean question) {
    Condition now = condition;
    while (now == Condition.DROP
        || now == Condition.HALF_OPEN
        || (now == Condition.ONE_WAY && !question)) {
      Polling.pause(Duration.ofMillis(5));
      now = condition;
    }
    if (now == Condition.DELAY) {
      Polling.pause(Duration.ofSeconds(1));
    }
    return now;
  }

  private static void end(Closeable socket) {
    try {
      socket.close();
    } catch (IOException gone) {
      // It is gone, which is what was wanted.
    }
  }
}
