package id.kabar.oneserver.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerCliTest {

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id/kabar/localstack",
        "id/kabar/faulttesting",
        "io/zonky",
        "org/postgresql",
        "org/apache/kafka"
      })
  void classPathHasNoTestToolDatabaseOrBroker(String packagePath) {
    assertThat(ServerCli.class.getResource("/" + packagePath)).isNull();
  }

  @Test
  void scriptStartsExactlyTheseCommandsFromThisModule() {
    String names = String.join(" | ", ServerCli.commandLine(Map.of()).getSubcommands().keySet());

    assertThat(Path.of("../../kabar")).content().contains("  " + names + ") entry=one-server");
  }
}
