package id.kabar.testservers;

import id.kabar.localstack.servers.KafkaServer;
import id.kabar.localstack.servers.Ports;

final class EmbeddedKafka extends TestKafka {

  private final KafkaServer server =
      Embedded.started(
          "kafka", (home, log) -> new KafkaServer(home, Ports.free(), Ports.free(), log));

  @Override
  public String bootstrapServers() {
    return server.bootstrapServers();
  }

  @Override
  public void start() {
    server.start();
  }

  @Override
  public void stop() {
    server.stop();
  }

  @Override
  public void freeze() {
    server.freeze();
  }

  @Override
  public void thaw() {
    server.thaw();
  }
}
