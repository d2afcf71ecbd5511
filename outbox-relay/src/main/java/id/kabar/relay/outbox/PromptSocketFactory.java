package id.kabar.relay.outbox;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import javax.net.SocketFactory;

/**
 * Makes sockets that deliver a notification without delay. After each one the driver waits a
 * millisecond for a further one before it returns the first: every event would wait that long. On
 * these sockets a read with so short a time-out ends at once if nothing has arrived.
 *
 * <p>Public because the driver makes it, by its name ({@code socketFactory}).
 */
public final class PromptSocketFactory extends SocketFactory {

  /** What the driver sets before it checks whether more has arrived, in ms. */
  private static final int SHORTEST_TIMEOUT = 1;

  @Override
  public Socket createSocket() {
    return new PromptSocket();
  }

  @Override
  public Socket createSocket(String host, int port) throws IOException {
    throw connected();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress from, int fromPort)
      throws IOException {
    throw connected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) throws IOException {
    throw connected();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress from, int fromPort)
      throws IOException {
    throw connected();
  }

  private static IOException connected() {
    return new IOException("Only unconnected sockets are supported");
  }

  private static final class PromptSocket extends Socket {

    @Override
    public InputStream getInputStream() throws IOException {
      return new FilterInputStream(super.getInputStream()) {
        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
          if (getSoTimeout() == SHORTEST_TIMEOUT && available() == 0) {
            throw new SocketTimeoutException("No data available");
          }
          return super.read(bytes, offset, length);
        }
      };
    }
  }
}
