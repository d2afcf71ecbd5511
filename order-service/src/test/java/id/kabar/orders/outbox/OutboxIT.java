package id.kabar.orders.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import id.kabar.orders.Shop;
import id.kabar.orders.WholeService;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@WholeService
@Tag("slow")
@Tag("sql")
class OutboxIT {

  @Autowired Shop shop;
  @Autowired Outbox outbox;
  @Autowired PlatformTransactionManager transactions;

  private final String parcel = UUID.randomUUID().toString();

  @Test
  void appendingWithoutATransactionIsAnError() {
    assertThatExceptionOfType(IllegalTransactionStateException.class)
        .isThrownBy(() -> outbox.append(List.of(shipped("{}"))));
    assertThat(shop.eventsOf(parcel)).isZero();
  }

  @Test
  void eventsOfOneAggregateKeepTheOrderOfTheirCommits() {
    List<String> payloads = IntStream.range(0, 10).mapToObj(n -> "{\"n\":" + n + "}").toList();

    payloads.forEach(payload -> append(shipped(payload)));

    assertThat(stored()).isEqualTo(payloads);
  }

  @Test
  void whatIsTooLargeWithItsHeadersIsRefused() {
    int largest = 900 * 1024 - "{\"about\":\"a parcel\"}".length();
    String payload = "\"" + "é".repeat((largest - 2) / 2) + "\"";

    append(shipped(payload));
    assertThatExceptionOfType(EventTooLarge.class)
        .isThrownBy(() -> append(shipped(payload + " ")))
        .withMessageContaining("921601 bytes");
    assertThat(shop.eventsOf(parcel)).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "select from orders",
        "select from idempotent_answer",
        "select from flyway_schema_history",
        "update outbox_event set payload = '{}'",
        "insert into outbox_event (aggregate_type, aggregate_id, event_type, payload)"
            + " values ('a', 'a', 'a', '{}')",
        "insert into outbox_replay select from outbox_event",
        "insert into outbox_replay_event select from outbox_event",
        "delete from outbox_audit",
        "create table x ()"
      })
  void theRelaysRoleMayNot(String statement) throws SQLException {
    try (Connection relay = shop.database().as("outbox_relay").connect();
        Statement attempt = relay.createStatement()) {
      assertThatExceptionOfType(SQLException.class)
          .isThrownBy(() -> attempt.execute(statement))
          .withMessageContaining("permission denied");
    }
  }

  private void append(Outbox.Event event) {
    inTransaction().executeWithoutResult(transaction -> outbox.append(List.of(event)));
  }

  private List<String> stored() {
    return shop.sql()
        .queryForList(
            "select payload::text from outbox_event where aggregate_id = ? order by position",
            String.class,
            parcel);
  }

  private Outbox.Event shipped(String payload) {
    return new Outbox.Event(
        UUID.randomUUID(), "Parcel", parcel, "Shipped", payload, Map.of("about", "a parcel"));
  }

  private TransactionTemplate inTransaction() {
    return new TransactionTemplate(transactions);
  }
}
