package id.kabar.emailstub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import id.kabar.emailstub.EmailStub.CannotStart;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a provider must not forget when its process dies: which key was delivered when, with which
 * body and files. Written before the answer is given, a line per delivery, and not synced: it
 * survives SIGKILL, not a power cut. Holds no address, only its hash.
 */
final class Journal {

  private static final int COLUMNS = 5;

  private final @Nullable Path file;
  private final OutputStream out;
  private final String run;
  private final List<String> deliveries;
  private final boolean resumed;

  private Journal(
      @Nullable Path file, OutputStream out, String run, List<String> deliveries, boolean resumed) {
    this.file = file;
    this.out = out;
    this.run = run;
    this.deliveries = deliveries;
    this.resumed = resumed;
  }

  /** Forgets everything at once. */
  static Journal none() {
    return new Journal(null, OutputStream.nullOutputStream(), newRun(), List.of(), false);
  }

  /**
   * The journal in that file, which is made if need be.
   *
   * @throws CannotStart if it cannot be read and written, or is something else
   */
  static Journal in(Path file) {
    try (FileChannel content = FileChannel.open(file, CREATE, READ, WRITE)) {
      String text = new String(Files.readAllBytes(file), UTF_8);
      String whole = text.substring(0, text.lastIndexOf('\n') + 1); // a last line may be torn
      List<String> lines = whole.lines().toList();
      if (!lines.isEmpty() && !lines.getFirst().matches("[0-9a-f]{8}")) {
        throw new CannotStart(file + " is not an email-stub journal; choose another file", null);
      }
      content.truncate(whole.getBytes(UTF_8).length);
      OutputStream out = Files.newOutputStream(file, APPEND);
      if (!lines.isEmpty()) {
        return new Journal(file, out, lines.getFirst(), lines.subList(1, lines.size()), true);
      }
      Journal journal = new Journal(file, out, newRun(), List.of(), false);
      journal.write(journal.run);
      return journal;
    } catch (IOException e) {
      throw new CannotStart("the journal %s cannot be used: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Differs from inbox to inbox, so that a message id never means two messages. */
  String run() {
    return run;
  }

  /** Whether an earlier process has used this run. */
  boolean isResumed() {
    return resumed;
  }

  /** Tells of every delivery, in order. */
  void forEach(BiConsumer<String, KeyHistory> reader) {
    for (String delivery : deliveries) {
      String[] columns = delivery.split(" ", COLUMNS);
      List<Sha256> hashes = Stream.of(columns[3].split(",")).map(Sha256::ofHex).toList();
      reader.accept(
          columns[4],
          new KeyHistory(
              Long.parseLong(columns[0]),
              Long.parseLong(columns[1]),
              Long.parseLong(columns[2]),
              hashes.getFirst(),
              List.copyOf(hashes.subList(1, hashes.size())),
              1,
              0));
    }
  }

  void delivered(String key, KeyHistory history) {
    write(
        String.join( // no format: it would write numbers in the machine's language
            " ",
            Long.toString(history.message()),
            Long.toString(history.acceptedAt()),
            Long.toString(history.address()),
            Stream.concat(Stream.of(history.body()), history.attachments().stream())
                .map(Sha256::hex)
                .collect(Collectors.joining(",")),
            key));
  }

  /** From now on it tells of nothing that was before. */
  void clear() {
    if (file != null) {
      try {
        Files.write(file, new byte[0]);
      } catch (IOException e) {
        throw new UncheckedIOException("the journal could not be emptied", e);
      }
      write(run);
    }
  }

  private void write(String line) {
    try {
      out.write((line + "\n").getBytes(UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException("the journal could not be written", e);
    }
  }

  private static String newRun() {
    return UUID.randomUUID().toString().substring(0, 8);
  }
}
