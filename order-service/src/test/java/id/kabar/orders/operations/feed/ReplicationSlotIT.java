package id.kabar.orders.operations.feed;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.servers.Ports;
import id.kabar.localstack.servers.PostgresServer;
import id.kabar.localstack.servers.Provisioning;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** With Debezium, outbox rows remain, and the replication slot shows which are published. */
@Tag("slow")
class ReplicationSlotIT {

  @Test
  void eventIsPublishedOnceTheSlotHasPassedIt(@TempDir Path home) throws SQLException {
    try (var server =
        new PostgresServer(
            home, Ports.free(), home.resolve("log"), Map.of("wal_level", "logical"))) {
      server.diesWithThisJvm();
      server.start();
      try (Connection superuser = server.connect("postgres")) {
        Provisioning.all(superuser);
      }
      var owner =
          new DriverManagerDataSource(server.jdbcUrl("orders"), "order_service", "order_service");
      Flyway.configure()
          .dataSource(owner)
          .placeholders(Map.of("relay_role", "outbox_relay"))
          .load()
          .migrate();
      JdbcClient service = JdbcClient.create(owner);
      JdbcClient connector =
          JdbcClient.create(
              new DriverManagerDataSource(
                  server.jdbcUrl("orders"), PostgresServer.SUPERUSER, PostgresServer.SUPERUSER));
      connector
          .sql("select pg_create_logical_replication_slot('kabar_outbox', 'pgoutput')")
          .query()
          .singleRow();

      UUID passed = append(service);
      connector
          .sql("select pg_replication_slot_advance('kabar_outbox', pg_current_wal_lsn())")
          .query()
          .singleRow();
      UUID ahead = append(service);
      service.sql(FeedSql.NUMBER).param("limit", 10).query().singleRow();

      assertThat(List.of(passed, ahead))
          .map(
              id ->
                  service
                      .sql(FeedSql.BY_IDS)
                      .param("ids", new UUID[] {id})
                      .param("slot", "kabar_outbox")
                      .query((row, _) -> row.getString("state"))
                      .single())
          .containsExactly("PUBLISHED", "UNPUBLISHED");
    }
  }

  private static UUID append(JdbcClient service) {
    return service
        .sql(
            """
            insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)
            values ('Order', gen_random_uuid(), 'OrderPaid', '{}')
            returning id
            """)
        .query(UUID.class)
        .single();
  }
}
