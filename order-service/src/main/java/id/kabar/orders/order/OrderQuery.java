package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.customer.EmailAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A question for some orders, newest first: of one status or of all, of one customer or of all,
 * older than a cursor, at most a limit.
 */
record OrderQuery(
    @Nullable OrderStatus status, UUID before, int limit, @Nullable EmailAddress customer) {

  static final int DEFAULT_LIMIT = 20;
  static final int MAX_LIMIT = 100;

  private static final UUID NEWEST = new UUID(-1, -1);

  static OrderQuery of(
      @Nullable String status,
      @Nullable String after,
      @Nullable String limit,
      @Nullable String customerEmail) {
    Fields fields = new Fields();
    OrderStatus wantedStatus = fields.read("status", status, OrderQuery::status);
    UUID before = fields.read("after", after, OrderQuery::cursor);
    Integer wantedLimit = fields.read("limit", limit, OrderQuery::limit);
    EmailAddress customer = fields.read("customerEmail", customerEmail, EmailAddress::read);
    fields.refuseFaults();
    return new OrderQuery(
        wantedStatus,
        requireNonNullElse(before, NEWEST),
        requireNonNullElse(wantedLimit, DEFAULT_LIMIT),
        customer);
  }

  /**
   * @param customer whose orders are asked for; null for everybody's
   */
  OrderPage answer(Orders orders, @Nullable EmailAddress customer) {
    // One more tells whether there is a next page.
    List<Order> found = orders.newest(customer, status, before, limit + 1);
    List<Order> page = found.subList(0, Math.min(limit, found.size()));
    return new OrderPage(page, found.size() > limit ? cursor(page.getLast().id()) : null);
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
