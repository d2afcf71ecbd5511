package id.kabar.notification.customers;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.settings.NotificationSettings;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientException;
import tools.jackson.databind.node.ObjectNode;

/** Asks order-service about orders, and whom an email goes to where the event does not say it. */
@Component
public class OrderService {

  /** In place of the address of a customer who was erased: nobody is written to. */
  public static final String ERASED = "erased@kabar.invalid";

  /** Replaces the address in an event whose personal fields must be fetched. */
  public static final String WITHHELD = "ask-order-service@kabar.invalid";

  /** Less than what a claim lasts beyond the longest calls of the provider. */
  private static final Duration DEADLINE = Duration.ofSeconds(1);

  private final RestClient http;
  private final @Nullable String url;
  private final @Nullable Path tokenFile;

  OrderService(RestClient.Builder http, NotificationSettings settings) {
    this.http =
        http.requestFactory(HttpApi.requests(DEADLINE, DEADLINE, settings.inFlight()))
            .observationRegistry(ObservationRegistry.NOOP) // it would note an address in the URL
            .build();
    this.url = settings.orders().url();
    this.tokenFile = settings.orders().tokenFile();
  }

  /**
   * The event with the customer's address.
   *
   * @throws OrderUnknown if order-service does not tell it
   */
  public OrderPaid withCustomer(OrderPaid paid) {
    if (!paid.customerEmail().equals(WITHHELD)) {
      return paid;
    }
    Customer customer = customer(paid.orderId());
    return paid.to(customer.customerEmail(), customer.customerName());
  }

  /** Whom an order's email goes to, written as mail servers take it. */
  @JsonIgnoreProperties(ignoreUnknown = true) // a newer order-service tells more
  public record Customer(String customerEmail, @Nullable String customerName) {}

  /** An order, as far as its email needs it. */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Order(
      UUID id,
      String customerEmail,
      long totalAmount,
      String currency,
      @Nullable String customerLocale,
      @Nullable String customerName,
      String status,
      Instant createdAt,
      @Nullable Instant paidAt,
      @Nullable String orderNumber) {}

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Orders(List<Order> orders) {}

  /**
   * Where the event of an order's payment is.
   *
   * @param state NONE, WAITING or PUBLISHED
   * @param waitsFor completes the sentence "It waits for …"
   * @param until when it is tried again
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Event(String state, @Nullable String waitsFor, @Nullable Instant until) {}

  public Customer customer(UUID order) {
    return get(Customer.class, "/orders/{order}/customer", order);
  }

  /** Returns the fields that an event omits when {@code orders.events.addresses} is false. */
  public ObjectNode personalFields(UUID order, UUID event) {
    return get(ObjectNode.class, "/orders/{order}/customer?eventId=" + event, order);
  }

  @JsonIgnoreProperties(ignoreUnknown = true)
  private record Events(List<OrderEvent> events) {}

  /** Returns the complete events of an order, oldest first. */
  public List<OrderEvent> events(UUID order) {
    return get(Events.class, "/orders/{order}/events", order).events();
  }

  /** Returns the order with the shop's own number, if there is one. */
  public List<Order> ordersByNumber(String number) {
    // 0.1.0 ignores the parameter and lists all orders.
    return get(Orders.class, "/orders?orderNumber={number}", number).orders().stream()
        .filter(order -> number.equals(order.orderNumber()))
        .toList();
  }

  public Order order(UUID order) {
    return get(Order.class, "/orders/{order}", order);
  }

  public Event event(UUID order) {
    return get(Event.class, "/orders/{order}/event", order);
  }

  /** The latest orders of a mailbox. */
  public List<Order> ordersOf(String address) {
    return get(Orders.class, "/orders?customerEmail={address}", address).orders();
  }

  /**
   * @throws OrderUnknown unless order-service tells it
   */
  private <T> T get(Class<T> type, String path, Object variable) {
    if (url == null) {
      throw new OrderUnknown("nobody to ask about orders: set notification.orders.url", false);
    }
    try {
      T answer =
          http.get()
              .uri(url + path, variable)
              .headers(
                  headers -> {
                    if (tokenFile != null) {
                      headers.setBearerAuth(token(tokenFile));
                    }
                  })
              .retrieve()
              .body(type);
      if (answer != null) {
        return answer;
      }
    } catch (HttpClientErrorException.NotFound e) {
      throw new OrderUnknown("order-service knows no such order", true);
    } catch (RestClientException e) {
      throw noAnswer(e.getClass().getSimpleName());
    }
    throw noAnswer("an empty answer");
  }

  private static String token(Path file) {
    try {
      return Files.readString(file).strip();
    } catch (IOException e) {
      throw noAnswer("notification.orders.token-file cannot be read");
    }
  }

  private static OrderUnknown noAnswer(String why) {
    return new OrderUnknown("order-service does not tell: " + why, false);
  }

  /** Order-service does not tell what was asked about an order. */
  public static final class OrderUnknown extends RuntimeException {

    private final boolean forGood;

    OrderUnknown(String why, boolean forGood) {
      super(why);
      this.forGood = forGood;
    }

    /** Whether asking again would be answered alike. */
    public boolean isForGood() {
      return forGood;
    }
  }
}
