package id.kabar.localstack.servers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KafkaServerTest {

  @Test
  void rejectsAFolderThatKafkaWouldReadAsTwo(@TempDir Path folder) {
    var kafka = new KafkaServer(folder.resolve("old, unused"), 1, 2, folder.resolve("log"));

    assertThatThrownBy(kafka::prepare).hasMessageContaining("has a comma");
    assertThat(folder).isEmptyDirectory();
  }
}
