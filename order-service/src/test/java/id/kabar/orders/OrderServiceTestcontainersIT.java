package id.kabar.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.boot.testcontainers.service.connection.ServiceConnection;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.client.RestClient;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;
import org.testcontainers.postgresql.PostgreSQLContainer;
import tools.jackson.databind.JsonNode;

/** Read this first: paying an order writes its event to the outbox. */
@SpringBootTest(
    webEnvironment = WebEnvironment.RANDOM_PORT,
    properties = "spring.flyway.placeholders.relay_role=test")
@Testcontainers(disabledWithoutDocker = true)
@DisabledIfSystemProperty(named = "kabar.test-servers", matches = "embedded")
@DirtiesContext
@Tag("slow")
class OrderServiceTestcontainersIT {

  @Container @ServiceConnection
  static final PostgreSQLContainer postgres = new PostgreSQLContainer("postgres:18-alpine");

  @Test
  void paymentAppendsOneEvent(@LocalServerPort int port, @Autowired JdbcClient jdbc) {
    RestClient api = RestClient.create("http://localhost:" + port);
    var order = Map.of("customerEmail", "sari@example.com", "totalAmount", 15_000_000);
    String id =
        api.post().uri("/orders").body(order).retrieve().body(JsonNode.class).get("id").asString();

    api.post().uri("/orders/{id}/pay", id).retrieve().toBodilessEntity();

    var events = jdbc.sql("select event_type from outbox_event where aggregate_id = ?").param(id);
    assertThat(events.query(String.class).list()).containsExactly("OrderPaid");
  }
}
