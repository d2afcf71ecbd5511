package id.kabar.orders.shopoutbox.connection;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import javax.net.SocketFactory;

/**
 * Sockets that record whether MySQL has begun its handshake. The driver's exceptions do not
 * distinguish a broken handshake from a proxy whose server is down. The driver creates this class
 * by its name.
 */
public final class GreetingSockets extends SocketFactory {

  enum Greeting {
    NONE,
    /** The server has accepted the connection, and stayed silent. */
    TIMED_OUT,
    RECEIVED
  }

  static final ScopedValue<AtomicReference<Greeting>> GREETING = ScopedValue.newInstance();

  @Override
  public Socket createSocket() {
    var greeting = GREETING.orElse(new AtomicReference<>(Greeting.NONE));
    return new Socket() {
      @Override
      public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
          @Override
          public int read(byte[] buffer, int offset, int length) throws IOException {
            try {
              int bytes = super.read(buffer, offset, length);
              if (bytes > 0) {
                greeting.set(Greeting.RECEIVED);
              }
              return bytes;
            } catch (SocketTimeoutException silence) {
              greeting.compareAndSet(Greeting.NONE, Greeting.TIMED_OUT);
              throw silence;
            }
          }
        };
      }
    };
  }

  @Override
  public Socket createSocket(String host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(String host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Socket createSocket(InetAddress host, int port, InetAddress local, int localPort) {
    throw new UnsupportedOperationException();
  }
}
