package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import id.kabar.orders.api.Requests;
import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderEvent;
import id.kabar.orders.event.OrderPaid;
import id.kabar.orders.event.OrderShipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.json.JsonMapper;

class OrderTest {

  private static final Clock CLOCK =
      Clock.fixed(Instant.parse("2026-11-30T12:00:00Z"), ZoneOffset.UTC);
  private static final UUID NAMESPACE = new UUID(0, 0);
  private static final JsonMapper JSON = JsonMapper.shared();
  private static final String BODY =
      """
      {'customerEmail': 'private@example.com', 'customerName': 'private', 'customerLocale': 'id', 'orderNumber': 'INV/1',
       'totalAmount': 100, 'shippingAmount': 5, 'taxAmount': 5, 'discountAmount': 10, 'data': {'street': 'private'},
       'items': [{'name': 'private', 'quantity': 1, 'unitAmount': 100}]}
      """;
  private static final RefundOrder REFUND = new RefundOrder(null, "1", 40L, "private");
  private static final ShipOrder SHIPMENT =
      new ShipOrder(null, "1", "private", "private", "https://example.com/private");

  static List<OrderEvent> events() {
    Order order = order(BODY);
    return List.of(
        order.pay(NAMESPACE, CLOCK),
        order.refund(REFUND, CLOCK),
        order.ship(SHIPMENT, CLOCK),
        order(BODY).cancel(NAMESPACE, CLOCK));
  }

  @ParameterizedTest
  @MethodSource("events")
  void eventsMatchTheirSchemasWithAndWithoutPersonalFields(OrderEvent event) throws IOException {
    String text = schemaOf(event.type());
    Map<String, String> referenced =
        Map.of("https://kabar.id/events/order-paid.v1.json", schemaOf("OrderPaid"));
    var schema =
        SchemaRegistry.withDefaultDialect(
                SpecificationVersion.DRAFT_2020_12, registry -> registry.schemas(referenced))
            .getSchema(text, InputFormat.JSON);
    String complete = event.toOutboxEvent(JSON, true).payload();
    String anonymous = event.toOutboxEvent(JSON, false).payload();

    assertThat(schema.validate(complete, InputFormat.JSON)).isEmpty();
    assertThat(schema.validate(anonymous, InputFormat.JSON)).isEmpty();
    assertThat(JSON.readTree(complete).propertyNames())
        .hasSameElementsAs(JSON.readTree(text).get("properties").propertyNames());
    assertThat(anonymous).doesNotContain("private");
  }

  @Test
  void eachEventNamesItsPredecessor() {
    Order order = order(BODY);
    UUID payment = order.pay(NAMESPACE, CLOCK).eventId();
    OrderShipped shipped = order.ship(SHIPMENT, Clock.offset(CLOCK, Duration.ofDays(1)));

    assertThat(shipped.position())
        .isEqualTo(new EventPosition(2, payment, payment, CLOCK.instant()));
    assertThat(order.refund(REFUND, CLOCK).position())
        .isEqualTo(new EventPosition(3, payment, shipped.eventId(), shipped.occurredAt()));
  }

  @Test
  void recreatedOrderHasTheSameEventIds() {
    assertThat(events().stream().map(OrderEvent::eventId))
        .doesNotHaveDuplicates()
        .containsExactlyElementsOf(events().stream().map(OrderEvent::eventId).toList());
  }

  /** The expected value was computed with sha256sum. */
  @Test
  void paymentIdIsTheSameInEveryVersion() {
    assertThat(order(BODY).pay(NAMESPACE, CLOCK).eventId())
        .hasToString("9c60601d-7eed-8689-9094-ce1c16778596");
  }

  @Test
  void anotherInstallationNumberOrCustomerGetsAnotherPaymentId() {
    assertThat(
            List.of(
                order(BODY).pay(NAMESPACE, CLOCK),
                order(BODY).pay(UUID.randomUUID(), CLOCK),
                order(BODY.replace("INV/1", "INV/2")).pay(NAMESPACE, CLOCK),
                order(BODY.replace("private@", "budi@")).pay(NAMESPACE, CLOCK)))
        .extracting(OrderPaid::eventId)
        .doesNotHaveDuplicates();
  }

  private static Order order(String body) {
    return new Order(UUID.randomUUID(), Requests.read(body, PlaceOrder.class), CLOCK);
  }

  private static String schemaOf(String type) throws IOException {
    return Files.readString(
        Path.of(
            "../docs/events",
            type.replace("Order", "order-").toLowerCase(Locale.ROOT) + ".v1.json"));
  }
}
