package id.kabar.notification.content;

import static java.util.stream.Collectors.joining;

import id.kabar.notification.event.UnreadableRecord;
import java.util.ArrayList;
import java.util.Currency;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The variables of a template: the order, the shop, and what the kind of email adds. */
final class TemplateVariables {

  /** 100 characters, some of which consist of several code points. */
  private static final int MAX_NAME_LENGTH = 400;

  private TemplateVariables() {}

  static Map<String, Object> of(EmailKind kind, EventData event, Branding branding) {
    Map<String, Object> variables = new HashMap<>();
    String orderId = event.id("orderId").toString();
    String number = event.text("orderNumber");
    String name = event.text("customerName");
    variables.put("orderId", orderId);
    variables.put("orderNumber", number);
    variables.put("orderReference", number.isEmpty() ? orderId : number);
    variables.put("customerName", name.length() > MAX_NAME_LENGTH ? "" : name);
    addAmounts(event, variables);
    addData(event.raw("data"), variables);
    variables.put("shop", branding.variables());
    variables.put("copy", event.has(EmailKinds.COPY_OF));
    variables.putAll(kind.variables(event));
    return variables;
  }

  private static void addAmounts(EventData event, Map<String, Object> variables) {
    Money total = event.money("totalAmount");
    Currency currency = total.currency();
    long shipping = integer(event.raw("shippingAmount"));
    long discount = integer(event.raw("discountAmount"));
    long tax = integer(event.raw("taxAmount"));
    boolean taxIncluded = event.raw("taxIncluded").booleanValue(false);
    long addedTax = taxIncluded ? 0 : tax;
    List<Map<String, Object>> items = items(event.raw("items"), currency);
    variables.put("amount", total);
    variables.put("totalAmount", total);
    variables.put("currency", currency.getCurrencyCode());
    variables.put("items", items);
    variables.put("hasItems", !items.isEmpty());
    variables.put(
        "subtotal", new Money(total.minorUnits() - shipping + discount - addedTax, currency));
    variables.put("hasAdjustments", shipping > 0 || discount > 0 || addedTax > 0);
    variables.put("shippingAmount", shipping > 0 ? new Money(shipping, currency) : "");
    variables.put("discountAmount", discount > 0 ? new Money(discount, currency) : "");
    variables.put("taxAmount", tax > 0 ? new Money(tax, currency) : "");
    variables.put("taxIncluded", taxIncluded);
  }

  /** For previews, where omitting invalid items would hide a mistake. */
  static void requireValidItems(EventData event) {
    if (items(event.raw("items"), event.currency()).size() != event.raw("items").size()) {
      throw new UnreadableRecord("each item needs the integers quantity and unitAmount");
    }
  }

  /** Returns no items if one is invalid, because an incomplete list would not add up. */
  private static List<Map<String, Object>> items(JsonNode json, Currency currency) {
    List<Map<String, Object>> items = new ArrayList<>();
    for (JsonNode entry : json) {
      var item = new EventData(entry);
      long quantity = integer(item.raw("quantity"));
      long unitAmount = item.raw("unitAmount").longValue(-1);
      if (quantity == 0 || unitAmount < 0 || unitAmount > Long.MAX_VALUE / quantity) {
        return List.of();
      }
      items.add(
          Map.of(
              "name",
              item.text("name"),
              "sku",
              item.text("sku"),
              "quantity",
              quantity,
              "unitAmount",
              new Money(unitAmount, currency),
              "lineAmount",
              new Money(quantity * unitAmount, currency)));
    }
    return items;
  }

  private static long integer(JsonNode value) {
    return value.isIntegralNumber() ? Math.max(0, value.longValue(0)) : 0;
  }

  /** The built-in templates show three conventional fields of the shop's free-form data. */
  private static void addData(JsonNode data, Map<String, Object> variables) {
    List<String> address = lines(data.path("deliveryAddress")).toList();
    variables.put("data", plain(data));
    variables.put("paymentMethod", lines(data.path("paymentMethod")).collect(joining(" ")));
    variables.put("invoiceUrl", new EventData(data).url("invoiceUrl"));
    variables.put("addressLines", address);
    variables.put("hasAddress", !address.isEmpty());
  }

  private static Stream<String> lines(JsonNode value) {
    if (value.isContainer()) {
      return value.valueStream().flatMap(TemplateVariables::lines);
    }
    return plain(value) instanceof String text
        ? text.lines().map(EventData::singleLine).filter(line -> !line.isEmpty())
        : Stream.empty();
  }

  private static Object plain(JsonNode value) {
    return switch (value.getNodeType()) {
      case OBJECT -> {
        Map<String, Object> fields = new LinkedHashMap<>();
        value.forEachEntry((name, field) -> fields.put(name, plain(field)));
        yield fields;
      }
      case ARRAY -> value.valueStream().map(TemplateVariables::plain).toList();
      case BOOLEAN -> value.booleanValue();
      case STRING, NUMBER -> value.asString();
      default -> "";
    };
  }
}
