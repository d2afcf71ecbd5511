package id.kabar.benchmarks.simple;

import java.time.Instant;
import java.util.UUID;
import org.springframework.http.HttpStatus;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.json.JsonMapper;

@RestController
@RequestMapping("/orders")
class OrderController {

  record PlaceOrder(String customerEmail, long totalAmount) {}

  record OrderView(UUID id, String customerEmail, long totalAmount, String status) {

    static OrderView of(Order order) {
      return new OrderView(order.id, order.customerEmail, order.totalAmount, order.status);
    }
  }

  private final Orders orders;
  private final OutboxMessages outbox;
  private final JsonMapper json;

  OrderController(Orders orders, OutboxMessages outbox, JsonMapper json) {
    this.orders = orders;
    this.outbox = outbox;
    this.json = json;
  }

  @PostMapping
  @ResponseStatus(HttpStatus.CREATED)
  OrderView place(@RequestBody PlaceOrder request) {
    Order order = new Order();
    order.customerEmail = request.customerEmail();
    order.totalAmount = request.totalAmount();
    return OrderView.of(orders.save(order));
  }

  @PostMapping("/{id}/pay")
  @Transactional
  public OrderView pay(@PathVariable UUID id) {
    Order order = orders.findById(id).orElseThrow();
    order.status = "PAID";
    order.paidAt = Instant.now();
    OutboxMessage message = new OutboxMessage();
    message.orderId = id.toString();
    message.payload = json.writeValueAsString(OrderView.of(order));
    outbox.save(message);
    return OrderView.of(order);
  }
}
