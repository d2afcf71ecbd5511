package id.kabar.notification.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.orderservice.OrderService;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The orders as order-service has them. Their events are published at once. */
final class SimulatedShop {

  /** An order. Its number and its events' ids survive a loss of the database; its id does not. */
  static final class Order {
    final int number;
    final List<Event> events = new ArrayList<>();
    final List<Instant> corrections = new ArrayList<>();
    UUID id;
    boolean erased;
    boolean lost;
    boolean repeated;

    private Order(int number) {
      this.number = number;
    }

    String typedAddress() {
      return "order" + number + "-v" + corrections.size() + "@example.com";
    }

    String address() {
      return erased ? OrderService.ERASED : typedAddress();
    }

    boolean isChanged() {
      return erased || !corrections.isEmpty();
    }
  }

  /** The payment of an order, or one of its refunds. */
  record Event(Order order, int sequence, Instant at, long position) {

    UUID id() {
      return idOf(sequence);
    }

    String type() {
      return sequence == 1 ? EmailKinds.RECEIPT_TYPE : "id.kabar.OrderRefunded.v1";
    }

    Map<String, String> headers() {
      return Map.of("ce_type", type(), "ce_time", at.toString());
    }

    /** With the order's current address. */
    ObjectNode payload() {
      ObjectNode payload =
          JsonMapper.shared()
              .createObjectNode()
              .put("eventId", id().toString())
              .put("orderId", order.id.toString())
              .put("orderNumber", "N" + order.number)
              .put("customerEmail", order.address())
              .put("totalAmount", 1000)
              .put("currency", "EUR")
              .put("paidAt", order.events.getFirst().at().toString());
      return sequence == 1
          ? payload
          : payload
              .put("occurredAt", at.toString())
              .put("sequence", sequence)
              .put("previousEventId", idOf(sequence - 1).toString())
              .put("reference", "R" + sequence)
              .put("amount", 1)
              .put("refundedAmount", sequence - 1);
    }

    private UUID idOf(int place) {
      return UUID.nameUUIDFromBytes((order.number + "/" + place).getBytes(UTF_8));
    }

    @Override
    public String toString() {
      return "event " + sequence + " of order " + order.number;
    }
  }

  private final Clock clock;
  private final SimulatedKafka kafka;
  private final List<Order> orders = new ArrayList<>();

  private long position;

  SimulatedShop(Clock clock, SimulatedKafka kafka) {
    this.clock = clock;
    this.kafka = kafka;
  }

  void reset() {
    orders.clear();
    position = 0;
  }

  void pay() {
    var order = new Order(orders.size());
    orders.add(order);
    report(order, 1);
  }

  /** The first event of an order is its payment, and each later one a refund. */
  void addEvent(Order order) {
    position = Math.max(position + 1, clock.millis() * 1000);
    var event = new Event(order, order.events.size() + 1, clock.instant(), position);
    order.events.add(event);
    kafka.publish(event);
  }

  void correct(Order order) {
    order.corrections.add(clock.instant());
  }

  /** A failover loses the latest orders, up to one that was corrected or erased. */
  void lose(int count) {
    orders.reversed().stream()
        .limit(count)
        .takeWhile(order -> !order.isChanged())
        .forEach(order -> order.lost = true);
  }

  /** The shop reports the lost payments and refunds again. */
  void repeatLost() {
    for (Order order : orders) {
      if (order.lost) {
        order.lost = false;
        order.repeated = true;
        report(order, order.events.size());
      }
    }
  }

  private void report(Order order, int events) {
    order.id = UUID.nameUUIDFromBytes((order.number + "@" + clock.instant()).getBytes(UTF_8));
    order.events.clear();
    while (order.events.size() < events) {
      addEvent(order);
    }
  }

  Stream<Order> known() {
    return orders.stream().filter(order -> !order.lost);
  }

  /** Including the lost ones. */
  List<Order> orders() {
    return orders;
  }

  Order ownerOf(String address) {
    return orders.get(Integer.parseInt(address.replaceAll("order(\\d+)-.*", "$1")));
  }
}
