package id.kabar.orders.event;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import id.kabar.orders.outbox.Outbox;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Receipt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class OrderPaidTest {

  private static final Path SCHEMA = Path.of("../docs/events/order-paid.v1.json");

  private final JsonMapper json = JsonMapper.builder().build();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-30T12:00:00Z",
        "2026-11-30T12:00:00.5Z",
        "2026-11-30T12:00:00.123456Z",
        "2026-01-01T00:00:00.000001Z"
      })
  void matchesItsSchema(String paidAt) throws IOException {
    Outbox.Event event = paid("ani@example.com", Instant.parse(paidAt)).toOutboxEvent(json, true);

    assertThat(schema().validate(event.payload(), InputFormat.JSON)).isEmpty();
  }

  @Test
  void hasAPlaceholderAddressWithoutPersonalFields() throws IOException {
    OrderPaid paid = paid("ani@example.com", Instant.EPOCH);

    String payload = paid.toOutboxEvent(json, false).payload();

    assertThat(payload)
        .contains("\"customerEmail\":\"ask-order-service@kabar.invalid\"")
        .doesNotContain("ani", "customerName");
    assertThat(schema().validate(payload, InputFormat.JSON)).isEmpty();
  }

  @Test
  void includesTheCustomersNameAndLocaleIfKnown() throws IOException {
    OrderPaid paid =
        new OrderPaid(
            UUID.randomUUID(),
            new OrderSnapshot(
                UUID.randomUUID(),
                new EmailAddress("ani@example.com"),
                15_000,
                "IDR",
                Instant.EPOCH,
                "zh-Hant-TW",
                new CustomerName("山田 太郎"),
                null,
                null,
                Receipt.EMPTY,
                null),
            Instant.EPOCH,
            EventPosition.FIRST);

    String payload = paid.toOutboxEvent(json, true).payload();

    assertThat(payload).contains("\"customerLocale\":\"zh-Hant-TW\"", "\"customerName\":\"山田 太郎\"");
    assertThat(schema().validate(payload, InputFormat.JSON)).isEmpty();
    assertThat(schema().validate(payload.replace("zh-Hant", "zh_Hant"), InputFormat.JSON))
        .isNotEmpty();
    assertThat(schema().validate(payload.replace("山田 太郎", ""), InputFormat.JSON)).isNotEmpty();
  }

  @Test
  void travelsAsACloudEvent() {
    OrderPaid paid = paid("ani@example.com", Instant.parse("2026-11-30T12:00:00Z"));

    Outbox.Event event = paid.toOutboxEvent(json, true);

    assertThat(event.id()).isEqualTo(paid.eventId());
    assertThat(event.aggregateId()).isEqualTo(paid.order().orderId().toString());
    assertThat(event.type()).isEqualTo("OrderPaid");
    assertThat(event.headers())
        .containsEntry("ce_specversion", "1.0")
        .containsEntry("ce_id", paid.eventId().toString())
        .containsEntry("ce_type", "id.kabar.OrderPaid.v1")
        .containsEntry("ce_source", "/order-service")
        .containsEntry("ce_subject", paid.order().orderId().toString())
        .containsEntry("ce_time", "2026-11-30T12:00:00Z")
        .containsEntry("content-type", "application/json")
        .hasSize(7);
  }

  private static OrderPaid paid(String email, Instant paidAt) {
    return new OrderPaid(
        UUID.randomUUID(),
        new OrderSnapshot(
            UUID.randomUUID(),
            new EmailAddress(email),
            15_000,
            "IDR",
            paidAt,
            null,
            null,
            null,
            null,
            Receipt.EMPTY,
            null),
        paidAt,
        EventPosition.FIRST);
  }

  private static Schema schema() throws IOException {
    return SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
        .getSchema(Files.readString(SCHEMA), InputFormat.JSON);
  }
}
