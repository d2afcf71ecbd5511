package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

/** Installations have recorded the names or checksums of the services' and packages' migrations. */
class ReleasedMigrationsTest {

  @Test
  void releasedMigrationsKeepTheirNamesAndScriptsTheirContent() throws IOException {
    assertThat(Files.readAllLines(Path.of("src/test/resources/released/migrations.sha256")))
        .isNotEmpty()
        .map(line -> line.split(" +", 2))
        .allSatisfy(entry -> assertThat(Script.CHECKOUT.resolve(entry[1])).isRegularFile())
        // Django and Laravel record only names. Those packages' tests check the resulting schema.
        .filteredOn(entry -> entry[1].endsWith(".sql"))
        .allSatisfy(
            entry ->
                assertThat(Script.CHECKOUT.resolve(entry[1]))
                    .as("Restore this released file, and add a new migration instead")
                    .hasDigest("SHA-256", entry[0]));
  }
}
