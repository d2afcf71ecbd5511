package id.kabar.notification.provider.smtp;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import javax.net.SocketFactory;
import org.jspecify.annotations.Nullable;

/** Creates the socket of one connection, to set options that Jakarta Mail does not expose. */
final class ConnectionSocket extends SocketFactory {

  /** Jakarta Mail would write every 8 KiB, and each write wakes a relay on the same machine. */
  private static final class BufferedSocket extends Socket {
    @Override
    public OutputStream getOutputStream() throws IOException {
      return new BufferedOutputStream(super.getOutputStream(), 64 * 1024);
    }
  }

  private volatile @Nullable Socket socket;

  /** With Nagle's algorithm, the end of each larger email would wait for a delayed ACK. */
  @Override
  public Socket createSocket() throws SocketException {
    Socket created = new BufferedSocket();
    created.setTcpNoDelay(true);
    socket = created;
    return created;
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw unconnectedOnly();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw unconnectedOnly();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort)
      throws IOException {
    throw unconnectedOnly();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort)
      throws IOException {
    throw unconnectedOnly();
  }

  /** Returns the previous timeout. Does nothing if another factory created the socket. */
  int setReadTimeout(int millis) throws SocketException {
    Socket current = socket;
    if (current == null) {
      return millis;
    }
    int previous = current.getSoTimeout();
    current.setSoTimeout(millis);
    return previous;
  }

  private static SocketException unconnectedOnly() {
    return new SocketException("This factory creates only unconnected sockets");
  }
}
