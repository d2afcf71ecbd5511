package id.kabar.testservers;

import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.postgresql.PostgreSQLContainer;

final class ContainerPostgres extends TestPostgres {

  static final String IMAGE = "postgres:18-alpine";

  private final PostgreSQLContainer container =
      new PostgreSQLContainer(IMAGE)
          .withUsername(PostgresServer.SUPERUSER)
          .withPassword(PostgresServer.SUPERUSER)
          .withDatabaseName("postgres")
          // Testcontainers would switch fsync off
          .withCommand("postgres -c fsync=on -c synchronous_commit=on -c max_connections=200");

  ContainerPostgres() {
    // A port of our own choice stays the same over a restart.
    container.setPortBindings(List.of(Ports.free() + ":" + PostgreSQLContainer.POSTGRESQL_PORT));
    container.start();
  }

  @Override
  String jdbcUrl(String database) {
    return String.format(
        Locale.ROOT,
        "jdbc:postgresql://%s:%d/%s",
        container.getHost(),
        container.getMappedPort(PostgreSQLContainer.POSTGRESQL_PORT),
        database);
  }

  @Override
  public void start() {
    DockerClientFactory.lazyClient().startContainerCmd(container.getContainerId()).exec();
    await("the PostgreSQL container responds").atMost(Duration.ofMinutes(1)).until(this::answers);
  }

  @Override
  public void stop() {
    DockerClientFactory.lazyClient().stopContainerCmd(container.getContainerId()).exec();
  }

  private boolean answers() {
    try (var connection = admin().connect()) {
      return connection.isValid(1);
    } catch (SQLException e) {
      return false;
    }
  }
}
