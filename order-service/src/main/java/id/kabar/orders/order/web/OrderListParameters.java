package id.kabar.orders.order.web;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.order.OrderQuery;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.values.customer.EmailAddress;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Parses the parameters of {@code GET /orders}, and writes the cursor of the next page. */
final class OrderListParameters {

  private static final int DEFAULT_LIMIT = 20;
  private static final int MAX_LIMIT = 100;
  private static final UUID NEWEST = new UUID(-1, -1);

  private OrderListParameters() {}

  static OrderQuery parse(
      @Nullable String status,
      @Nullable String after,
      @Nullable String limit,
      @Nullable String customerEmail,
      @Nullable String orderNumber) {
    Fields fields = new Fields();
    OrderStatus wantedStatus = fields.read("status", status, OrderListParameters::status);
    UUID before = fields.read("after", after, OrderListParameters::cursor);
    Integer wantedLimit = fields.read("limit", limit, OrderListParameters::limit);
    EmailAddress customer = fields.read("customerEmail", customerEmail, EmailAddress::readStored);
    String number = fields.read("orderNumber", orderNumber, OrderListParameters::number);
    fields.requireValid();
    return new OrderQuery(
        wantedStatus,
        requireNonNullElse(before, NEWEST),
        requireNonNullElse(wantedLimit, DEFAULT_LIMIT),
        customer,
        number);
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

  static String cursor(UUID id) {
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
