package id.kabar.faulttesting.chaos;

import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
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
 * A loopback TCP proxy that injects network faults. TCP retransmits dropped packets, so the proxy
 * delays bytes until the fault ends instead of discarding them.
 */
final class TcpProxy implements AutoCloseable {

  /** The fault applied to existing and new connections. */
  enum Condition {
    WHOLE,
    /** No bytes pass, and neither side gets an error. */
    DROP,
    /** All bytes are delayed by one second. */
    DELAY,
    /** Requests pass; responses do not. */
    ONE_WAY,
    /** The server side is closed; the client notices when the fault ends. */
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

  /** Starts a proxy to a loopback port. */
  static TcpProxy to(int target) {
    try {
      TcpProxy proxy =
          new TcpProxy(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()), target);
      Thread.ofVirtual().start(proxy::accept);
      return proxy;
    } catch (IOException e) {
      throw new ServerFailed("Failed to open a proxy port: " + e.getMessage(), e);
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
        var responses =
            CompletableFuture.runAsync(
                () -> pump(called, caller, connection, false), Thread::startVirtualThread);
        pump(caller, called, connection, true);
        responses.join();
      }
    } catch (IOException rejected) {
      // The target is down; the client gets the reset below.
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
      awaitPassage(question); // the close is delayed like any other byte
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
      // Already closed.
    }
  }
}
