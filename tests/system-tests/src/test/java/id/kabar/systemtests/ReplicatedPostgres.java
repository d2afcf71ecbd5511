package id.kabar.systemtests;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.Provisioning;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Two PostgreSQL servers with streaming replication, which swap roles at each failover. */
final class ReplicatedPostgres implements AutoCloseable {

  private final Path home;
  private final String url;
  private PostgresServer primary;
  private PostgresServer standby;

  ReplicatedPostgres(Path home) throws SQLException {
    this.home = home;
    primary = server();
    standby = server();
    url =
        "jdbc:postgresql://127.0.0.1:%s,127.0.0.1:%s/notifications?targetServerType=primary"
            .formatted(primary.port(), standby.port());
    primary.start();
    try (Connection superuser = primary.connect("postgres")) {
      Provisioning.all(superuser);
    }
  }

  /** Names both servers; the driver selects the primary. */
  String notificationsUrl() {
    return url;
  }

  /** Clones the standby from the stopped primary and waits until it streams. */
  void attachStandby(boolean synchronous) throws IOException {
    primary.stop();
    Path copy = folder(standby.port());
    Programs.output("rm", "-rf", copy.toString());
    Programs.output("cp", "-a", folder(primary.port()).toString(), copy.toString());
    Files.createFile(copy.resolve("data/standby.signal"));
    configure(primary, synchronous ? "synchronous_standby_names = '*'" : "");
    configure(
        standby,
        "primary_conninfo = 'host=127.0.0.1 port=%s user=postgres password=postgres'"
            .formatted(primary.port()));
    primary.start();
    standby.start();
    await(
        primary,
        "exists (select from pg_stat_replication where state = 'streaming' and sync_state = '%s')"
            .formatted(synchronous ? "sync" : "async"));
  }

  /** Lets the standby catch up, then disconnects it, so that it lacks everything that follows. */
  void startLagging() throws IOException {
    String written =
        sql(primary).sql("select pg_current_wal_flush_lsn()::text").query(String.class).single();
    await(standby, "pg_last_wal_replay_lsn() >= '%s'".formatted(written));
    configure(standby, "primary_conninfo = ''");
    await(standby, "pg_reload_conf()");
    await(primary, "not exists (select from pg_stat_replication)");
  }

  /** Kills the primary and promotes the standby. */
  void failOver() {
    PostgresServer killed = primary;
    killed.kill();
    await(standby, "pg_promote()");
    primary = standby;
    standby = killed;
  }

  @Override
  public void close() {
    primary.kill();
    standby.kill();
  }

  private PostgresServer server() {
    int port = Ports.free();
    PostgresServer server =
        new PostgresServer(folder(port), port, home.resolve("logs/postgres-" + port + ".log"));
    server.diesWithThisJvm();
    return server;
  }

  private Path folder(int port) {
    return home.resolve("postgres-" + port);
  }

  private void configure(PostgresServer server, String setting) throws IOException {
    Files.writeString(folder(server.port()).resolve("data/postgresql.auto.conf"), setting + "\n");
  }

  private static void await(PostgresServer server, String condition) {
    Kabar.patiently(condition)
        .until(() -> sql(server).sql("select " + condition).query(Boolean.class).single());
  }

  private static JdbcClient sql(PostgresServer server) {
    return JdbcClient.create(
        new DriverManagerDataSource(
            server.jdbcUrl("postgres"), PostgresServer.SUPERUSER, PostgresServer.SUPERUSER));
  }
}
