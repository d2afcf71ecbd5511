package id.kabar.operatorcli.emails;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The JSON file of {@code kabar email preview}. */
class EmailFieldsTest {

  @Test
  void keepsDecimalsAsWritten(@TempDir Path folder) throws IOException {
    String fields = "{\"data\":{\"total\":15000000.00}}";

    assertThat(Email.read(Files.writeString(folder.resolve("order.json"), fields)))
        .hasToString(fields);
  }
}
