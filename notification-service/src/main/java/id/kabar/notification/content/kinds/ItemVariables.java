package id.kabar.notification.content.kinds;

import id.kabar.notification.content.EventData;
import id.kabar.notification.content.Money;
import id.kabar.notification.event.UnreadableRecord;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The template variables of the items of an order, a parcel or a refund. */
public final class ItemVariables {

  private static final BigDecimal MAX_LONG = BigDecimal.valueOf(Long.MAX_VALUE);

  /** Arithmetic with a number such as 1e-999999999 would exhaust the memory. */
  private static final int MAX_SCALE = 20;

  private ItemVariables() {}

  /** Returns no items if one is invalid or has no price, because the list would not add up. */
  public static List<Map<String, Object>> ofOrder(EventData event) {
    List<Map<String, Object>> items = of(orderItems(event), event.currency());
    return items.stream().allMatch(item -> item.get("lineAmount") instanceof Money)
        ? items
        : List.of();
  }

  /**
   * The items of this parcel or refund, whose prices are optional. A requested email has them in
   * its data.
   */
  static List<Map<String, Object>> ofDetails(EventData event) {
    JsonNode details = event.raw("details");
    JsonNode owner = event.isRequested() ? details.path("data") : details;
    return of(owner.path("items"), event.currency());
  }

  /** For previews, where omitting invalid items would hide a mistake. */
  public static void requireValid(EventData event) {
    if (ofOrder(event).size() != orderItems(event).size()) {
      throw new UnreadableRecord(
          "each item needs the numbers quantity and unitAmount (or lineAmount); amounts are integers");
    }
  }

  /**
   * order-service publishes {@code lines} instead if an item has a decimal quantity or is negative.
   */
  private static JsonNode orderItems(EventData event) {
    return event.raw(event.has("lines") ? "lines" : "items");
  }

  private static List<Map<String, Object>> of(JsonNode json, Currency currency) {
    List<Map<String, Object>> items = new ArrayList<>();
    for (JsonNode entry : json) {
      var item = new EventData(entry);
      BigDecimal quantity =
          item.raw("quantity").isNumber() ? item.raw("quantity").decimalValue() : BigDecimal.ZERO;
      if (quantity.signum() <= 0 || Math.abs((long) quantity.scale()) > MAX_SCALE) {
        return List.of();
      }
      BigDecimal unit = integer(item.raw("unitAmount"));
      BigDecimal line = integer(item.raw("lineAmount"));
      BigDecimal derived = line == null ? null : line.divide(quantity, 0, RoundingMode.HALF_UP);
      if (unit == null) {
        unit = derived;
      }
      Object price = money(unit, currency);
      Object product = money(unit == null ? null : unit.multiply(quantity), currency);
      Object amount = line == null ? product : money(line, currency);
      items.add(
          Map.of(
              "name",
              item.text("name"),
              "description",
              item.text("description"),
              "sku",
              item.text("sku"),
              "quantity",
              quantity.stripTrailingZeros().scale() > 0
                  ? new Quantity(quantity)
                  : quantity.toBigInteger(),
              "unit",
              item.text("unit"),
              "unitAmount",
              price,
              "shownUnitAmount",
              product.equals(amount) || !price.equals(money(derived, currency)) ? price : "",
              "lineAmount",
              amount,
              "lineAmountDiffers",
              !product.equals(amount)));
    }
    return items;
  }

  private static @Nullable BigDecimal integer(JsonNode value) {
    return value.isIntegralNumber() ? value.decimalValue() : null;
  }

  private static Object money(@Nullable BigDecimal amount, Currency currency) {
    return amount == null || amount.abs().compareTo(MAX_LONG) > 0
        ? ""
        : new Money(amount.setScale(0, RoundingMode.HALF_UP).longValue(), currency);
  }
}
