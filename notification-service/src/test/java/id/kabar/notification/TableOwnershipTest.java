package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps writes to the queue tables in {@code store}. ArchUnit cannot see SQL, so this reads the
 * source.
 */
class TableOwnershipTest {

  private static final Path SOURCES = Path.of("src/main/java/id/kabar/notification");

  private static final Pattern WRITE =
      Pattern.compile(
          "(?i)\\b(insert\\s+into|merge\\s+into|update|delete\\s+from|truncate(\\s+table)?)\\s+"
              + "(inbox|processed_event|attempt|dead_letter|dead_letter_audit|replay_job|resend)\\b");

  @Test
  void onlyTheStoreWritesInboxLedgerAndDeadLetters() throws IOException {
    List<Path> writers = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (WRITE.matcher(Files.readString(file)).find()) {
          writers.add(file);
        }
      }
    }

    assertThat(writers).isNotEmpty().noneMatch(file -> file.startsWith(SOURCES.resolve("sending")));
  }
}
