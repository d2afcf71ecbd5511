package id.kabar.notification.provider;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Fails like a broken connection once a server has sent too much in one reply. */
public class LimitedReply extends FilterInputStream {

  private final int limit;
  private long read;

  public LimitedReply(InputStream reply, int limit) {
    super(reply);
    this.limit = limit;
  }

  @Override
  public int read() throws IOException {
    int next = super.read();
    count(next < 0 ? 0 : 1);
    return next;
  }

  @Override
  public int read(byte[] buffer, int offset, int length) throws IOException {
    int count = super.read(buffer, offset, length);
    count(Math.max(0, count));
    return count;
  }

  private void count(int bytes) throws IOException {
    read += bytes;
    if (read > limit) {
      throw new IOException("The server's reply exceeds " + limit / 1024 + " KiB");
    }
  }
}
