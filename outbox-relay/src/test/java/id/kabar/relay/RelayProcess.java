package id.kabar.relay;

import id.kabar.localstack.servers.Java;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.testservers.Database;
import id.kabar.testservers.TestKafka;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The relay as a real process of its own, to be killed and frozen. */
public final class RelayProcess {

  private RelayProcess() {}

  /**
   * One that is not started yet.
   *
   * @param settings as variables of the environment, in capitals, or as properties
   */
  public static ServerProcess of(GivenOutbox outbox, String... settings) {
    List<String> command =
        new ArrayList<>(Java.quickCommand("-Xmx256m", OutboxRelayApplication.class.getName()));
    Database database = outbox.relay();
    Map<String, String> environment = new HashMap<>();
    environment.put("CLASSPATH", Java.classPath());
    environment.put("SERVER_PORT", "0");
    environment.put("SPRING_DATASOURCE_URL", database.jdbcUrl());
    environment.put("SPRING_DATASOURCE_USERNAME", database.user());
    environment.put("SPRING_DATASOURCE_PASSWORD", database.password());
    environment.put("SPRING_KAFKA_BOOTSTRAP_SERVERS", TestKafka.shared().bootstrapServers());
    for (String setting : settings) {
      String[] pair = setting.split("=", 2);
      if (pair[0].matches("[A-Z_]+")) {
        environment.put(pair[0], pair[1]);
      } else {
        command.add("--" + setting);
      }
    }
    Path log = Path.of("target/relays", UUID.randomUUID() + ".log");
    return ServerProcess.of("outbox-relay", List.of(), log, command, environment, "Relaying with");
  }
}
