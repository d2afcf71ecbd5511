package id.kabar.localstack.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the complete lines of a log of any size, which may be missing, grow or be emptied. */
final class LogReader {

  private static final int BLOCK = 64 * 1024;

  /** How Spring Boot begins a line, as text or as JSON. */
  private static final Pattern TIME =
      Pattern.compile("(?:\\{\"@timestamp\":\")?(\\d{4}-\\d\\d-\\d\\dT[\\d:.Z+-]+)");

  /** How many lines of a stack trace are searched backward for its time. */
  private static final int LOOK_BACK = 1_000;

  private final Path file;
  private final ByteArrayOutputStream partial = new ByteArrayOutputStream();
  private ByteBuffer block = ByteBuffer.allocate(0);
  private long position;
  private long end;
  private Instant time = Instant.MIN;

  LogReader(Path file) {
    this.file = file;
  }

  boolean exists() {
    return Files.exists(file);
  }

  /** Makes what has been written since the last call available to {@link #nextLine}. */
  void refresh() {
    end = file.toFile().length(); // 0 if it is missing
    if (end < position) {
      position = 0;
      partial.reset();
    }
  }

  /** Skips all but the last lines, and returns how many remain. */
  long seekToLast(int lines) throws IOException {
    refresh();
    long remaining = rewind((long) lines + LOOK_BACK);
    for (; remaining > lines; remaining--) {
      nextLine();
    }
    return remaining;
  }

  private long rewind(long lines) throws IOException {
    long found = 0;
    for (long to = end; to > 0; to -= BLOCK) {
      long from = Math.max(0, to - BLOCK);
      ByteBuffer bytes = read(from, to);
      for (int i = bytes.limit() - 1; i >= 0; i--) {
        if (bytes.get(i) == '\n' && ++found > lines) {
          position = from + i + 1;
          return lines;
        }
      }
    }
    return found;
  }

  /** Returns null if no complete line is left. */
  @Nullable String nextLine() throws IOException {
    while (block.hasRemaining() || readBlock()) {
      byte next = block.get();
      if (next == '\n') {
        String line = partial.toString(UTF_8);
        partial.reset();
        time = timeOf(line);
        return line;
      }
      partial.write(next);
    }
    return null;
  }

  /** Of the last line that had one, so that a stack trace stays with its message. */
  Instant time() {
    return time;
  }

  private Instant timeOf(String line) {
    Matcher start = TIME.matcher(line);
    try {
      return start.lookingAt() ? Instant.parse(start.group(1)) : time;
    } catch (DateTimeParseException otherFormat) {
      return time;
    }
  }

  private boolean readBlock() throws IOException {
    if (position < end) {
      block = read(position, Math.min(end, position + BLOCK));
      position += block.limit();
    }
    return block.hasRemaining();
  }

  private ByteBuffer read(long from, long to) throws IOException {
    try (FileChannel channel = FileChannel.open(file)) {
      return ByteBuffer.wrap(
          Channels.newInputStream(channel.position(from)).readNBytes((int) (to - from)));
    }
  }
}
