package id.kabar.testservers;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import java.util.Map;

final class EmbeddedPostgres extends TestPostgres {

  /** An installed server would compile queries on tables that are too new to have statistics. */
  private static final Map<String, String> SETTINGS = Map.of("jit", "off");

  private final PostgresServer server =
      Embedded.started(
          "postgres", (home, log) -> new PostgresServer(home, Ports.free(), log, SETTINGS));

  @Override
  String jdbcUrl(String database) {
    return server.jdbcUrl(database);
  }

  @Override
  public void start() {
    server.start();
  }

  @Override
  public void stop() {
    server.stop();
  }
}
