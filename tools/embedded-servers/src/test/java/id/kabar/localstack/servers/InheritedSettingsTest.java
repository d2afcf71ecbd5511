package id.kabar.localstack.servers;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.Programs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chaos runs and benchmarks start their servers outside JUnit, from the user's shell. */
@Tag("slow")
class InheritedSettingsTest {

  @Test
  void serverInheritsNoSettingThatNamesAnotherServer(@TempDir Path folder) {
    Path log = folder.resolve("log");
    List<String> command = new ArrayList<>(List.of("env", "RELAY_BATCH_SIZE=7"));
    Stream.of(
            "NOTIFICATION_ALERTS_WEBHOOK_URL",
            "orders_shopoutbox_url",
            "SPRING_APPLICATION_JSON",
            "SPRING_CONFIG_IMPORT",
            "SPRING_DATASOURCE_URL",
            "SPRING_FLYWAY_URL",
            "SPRING_KAFKA_CONSUMER_BOOTSTRAP_SERVERS",
            "SPRING_MAIL_HOST")
        .forEach(name -> command.add(name + "=of-the-shell"));
    command.addAll(
        Java.quickCommand("-cp", Java.classPath(), Benchmark.class.getName(), log.toString()));

    Programs.output(folder, command);

    assertThat(log)
        .content()
        .contains("RELAY_BATCH_SIZE=7", "SPRING_DATASOURCE_URL=own")
        .doesNotContain("of-the-shell");
  }

  static final class Benchmark {

    private Benchmark() {}

    static void main(String[] args) {
      List<String> command = List.of("sh", "-c", "env; echo has started; exec tail -f /dev/null");
      ServerProcess server =
          ServerProcess.of(
              "env",
              List.of(),
              Path.of(args[0]),
              command,
              Map.of("SPRING_DATASOURCE_URL", "own"),
              "has started");
      server.start();
      server.stop();
    }
  }
}
