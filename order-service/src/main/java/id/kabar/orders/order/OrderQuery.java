package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.customer.EmailAddress;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Limit;

/** The filters and the page of a request to list orders. */
record OrderQuery(
    @Nullable OrderStatus status,
    UUID before,
    int limit,
    @Nullable EmailAddress customer,
    @Nullable String orderNumber) {

  static final int DEFAULT_LIMIT = 20;
  static final int MAX_LIMIT = 100;

  /** Items and data after which a page ends early; a hundred large orders would fill the heap. */
  private static final int MAX_PAGE_BYTES = 1024 * 1024;

  private static final UUID NEWEST = new UUID(-1, -1);

  static OrderQuery of(
      @Nullable String status,
      @Nullable String after,
      @Nullable String limit,
      @Nullable String customerEmail,
      @Nullable String orderNumber) {
    Fields fields = new Fields();
    OrderStatus wantedStatus = fields.read("status", status, OrderQuery::status);
    UUID before = fields.read("after", after, OrderQuery::cursor);
    Integer wantedLimit = fields.read("limit", limit, OrderQuery::limit);
    EmailAddress customer = fields.read("customerEmail", customerEmail, EmailAddress::readStored);
    String number = fields.read("orderNumber", orderNumber, OrderQuery::number);
    fields.requireValid();
    return new OrderQuery(
        wantedStatus,
        requireNonNullElse(before, NEWEST),
        requireNonNullElse(wantedLimit, DEFAULT_LIMIT),
        customer,
        number);
  }

  /** Runs the query for one customer, or for all if that is null. */
  OrderPage run(Orders orders, @Nullable EmailAddress owner) {
    List<OrderView> page = new ArrayList<>();
    int bytes = 0;
    UUID last = before;
    while (true) {
      // One more than fits shows whether a next page exists.
      int rows = Math.min(DEFAULT_LIMIT, limit - page.size()) + 1;
      List<Order> found = find(orders, owner, last, rows);
      for (Order order : found) {
        if (page.size() == limit || bytes >= MAX_PAGE_BYTES) {
          return new OrderPage(page, cursor(last));
        }
        page.add(OrderView.of(order));
        bytes += order.receipt().bytes();
        last = order.id();
      }
      if (found.size() < rows) {
        return new OrderPage(page, null);
      }
    }
  }

  private List<Order> find(Orders orders, @Nullable EmailAddress owner, UUID below, int rows) {
    if (orderNumber != null) {
      return orders.findByOrderNumberAndIdLessThan(orderNumber, below).stream()
          .filter(order -> status == null || order.status() == status)
          .filter(order -> owner == null || owner.isSameMailbox(order.customerEmail()))
          .toList();
    }
    if (owner != null) {
      return orders.findByCustomer(
          owner.spellings(), owner.pattern(), status == null ? null : status.name(), below, rows);
    }
    return status == null
        ? orders.findByIdLessThanOrderByIdDesc(below, Limit.of(rows))
        : orders.findByStatusAndIdLessThanOrderByIdDesc(status, below, Limit.of(rows));
  }

  private static String number(String text) {
    String number = TypedText.trimmed(text);
    if (number.isEmpty() || number.indexOf(0) >= 0) {
      throw new InvalidValue("must be an order number, such as INV/2026/0042");
    }
    return number;
  }

  private static OrderStatus status(String text) {
    return Arrays.stream(OrderStatus.values())
        .filter(status -> status.name().equalsIgnoreCase(text))
        .findFirst()
        .orElseThrow(() -> new InvalidValue("must be PENDING, PAID or CANCELLED"));
  }

  private static int limit(String text) {
    int limit = text.matches("\\d{1,3}") ? Integer.parseInt(text) : 0;
    if (limit < 1 || limit > MAX_LIMIT) {
      throw new InvalidValue("must be an integer between 1 and " + MAX_LIMIT);
    }
    return limit;
  }

  private static String cursor(UUID id) {
    byte[] bytes =
        ByteBuffer.allocate(16)
            .putLong(id.getMostSignificantBits())
            .putLong(id.getLeastSignificantBits())
            .array();
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static UUID cursor(String text) {
    ByteBuffer bytes;
    try {
      bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
    } catch (IllegalArgumentException notBase64) {
      bytes = ByteBuffer.allocate(0);
    }
    if (bytes.remaining() != 16) {
      throw new InvalidValue("must be the `next` of an earlier page");
    }
    return new UUID(bytes.getLong(), bytes.getLong());
  }
}
