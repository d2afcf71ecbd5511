package id.kabar.testservers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Deque;

/** Passes output on, and keeps its last lines. */
final class RecentOutput extends OutputStream {

  private final OutputStream target;
  private final int maxLines;
  private final Deque<String> lines = new ArrayDeque<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();

  RecentOutput(OutputStream target, int maxLines) {
    this.target = target;
    this.maxLines = maxLines;
  }

  @Override
  public void write(int value) throws IOException {
    write(new byte[] {(byte) value}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) throws IOException {
    target.write(bytes, offset, length);
    for (int i = offset; i < offset + length; i++) {
      line.write(bytes[i]);
      if (bytes[i] == '\n') {
        lines.addLast(line.toString(UTF_8));
        line.reset();
        if (lines.size() > maxLines) {
          lines.removeFirst();
        }
      }
    }
  }

  @Override
  public void flush() throws IOException {
    target.flush();
  }

  /** Returns the kept lines and forgets them, so that two failures do not show the same ones. */
  synchronized String drain() {
    String text = String.join("", lines);
    lines.clear();
    return text;
  }
}
