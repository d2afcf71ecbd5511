package id.kabar.testservers;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;

final class EmbeddedPostgres extends TestPostgres {

  private final PostgresServer server =
      Embedded.started("postgres", (home, log) -> new PostgresServer(home, Ports.free(), log));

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
