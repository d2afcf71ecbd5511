package id.kabar.orders.shopoutbox;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.SocketFactory;

/**
 * Sockets that record whether MySQL has begun its handshake. The driver's exceptions do not
 * distinguish a broken handshake from a proxy whose server is down. The driver creates this class
 * by its name.
 */
public final class GreetingSockets extends SocketFactory {

  static final ScopedValue<AtomicBoolean> GREETED = ScopedValue.newInstance();

  @Override
  public Socket createSocket() {
    AtomicBoolean greeted = GREETED.orElse(new AtomicBoolean());
    return new Socket() {
      @Override
      public InputStream getInputStream() throws IOException {
        return new FilterInputStream(super.getInputStream()) {
          @Override
          public int read(byte[] buffer, int offset, int length) throws IOException {
            int bytes = super.read(buffer, offset, length);
            greeted.compareAndSet(false, bytes > 0);
            return bytes;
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
