package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Lists the packages that write the queue tables. ArchUnit cannot see SQL, so this reads it. */
class TableOwnershipTest {

  private static final List<Path> SOURCES =
      List.of(
          Path.of("src/main/java/id/kabar/notification"),
          Path.of("src/main/resources/id/kabar/notification"));

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          # Only the functions of the migrations insert into the ledger and the dead letters.
          insert into (processed_event|dead_letter);
          # They are also the only writers of a dead letter's state.
          update dead_letter( \\w+)? set((?!where)[^\"])*\\bstate\\b;
          claim_emails;                              inbox
          insert into inbox;                         inbox recovery/redelivery
          (update|delete from) inbox;                inbox operations/privacy recovery/redelivery
          (insert into|delete from) attempt;         deadletter inbox
          update processed_event;                    inbox operations/privacy recovery/redelivery restore
          update dead_letter;                        deadletter operations/maintenance operations/privacy
          delete from (processed_event|dead_letter); operations/maintenance
          (update|delete from) dead_letter_audit;    operations/privacy
          (insert into|update) incident;             operations/alerts
          operator_session;                          web
          """)
  void onlyThesePackagesContainTheStatement(String statement, String packages) throws IOException {
    Pattern pattern = Pattern.compile("(?i)\\b" + statement.replace(" ", "\\s+") + "\\b");
    Set<String> found = new TreeSet<>();
    for (Path root : SOURCES) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          if (pattern.matcher(Files.readString(file)).find()) {
            found.add(root.relativize(file.getParent()).toString());
          }
        }
      }
    }

    assertThat(String.join(" ", found)).isEqualTo(Objects.requireNonNullElse(packages, ""));
  }
}
