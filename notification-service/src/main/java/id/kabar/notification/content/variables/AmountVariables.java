package id.kabar.notification.content.variables;

import id.kabar.notification.content.EventData;
import id.kabar.notification.content.Money;
import id.kabar.notification.content.kinds.ItemVariables;
import id.kabar.support.values.RoundingSteps;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The template variables of an order's total and of its parts. */
final class AmountVariables {

  private AmountVariables() {}

  static void add(EventData event, Map<String, Object> variables) {
    Money total = event.total();
    Currency currency = total.currency();
    long shipping = Math.max(0, integer(event.raw("shippingAmount")));
    long discount = Math.max(0, integer(event.raw("discountAmount")));
    long tax = Math.max(0, integer(event.raw("taxAmount")));
    long rounding = integer(event.raw("roundingAmount"));
    boolean taxIncluded = event.raw("taxIncluded").booleanValue(false);
    long addedTax = taxIncluded ? 0 : tax;
    List<JsonNode> added = adjustments(event, false);
    long subtotal = total.minorUnits() - shipping + discount - addedTax;
    long adjusted = added.stream().mapToLong(each -> integer(each.path("amount"))).sum();
    List<Map<String, Object>> items = ItemVariables.ofOrder(event);
    variables.put("amount", total);
    variables.put("totalAmount", total);
    variables.put("currency", currency.getCurrencyCode());
    variables.put(
        "ambiguousCurrency", new ValueFormats.CodeIfAmbiguous(currency, event.readerLocale()));
    variables.put("items", items);
    variables.put("hasItems", !items.isEmpty());
    variables.put("subtotal", new Money(subtotal, currency));
    variables.put("itemsTotal", new Money(subtotal - adjusted - rounding, currency));
    variables.put(
        "hasAdjustments",
        shipping > 0 || discount > 0 || addedTax > 0 || rounding != 0 || !added.isEmpty());
    variables.put("shippingAmount", unlessZero(shipping, currency));
    variables.put("discountAmount", unlessZero(discount, currency));
    variables.put("negativeDiscount", unlessZero(-discount, currency));
    variables.put("taxAmount", unlessZero(tax, currency));
    variables.put("taxIncluded", taxIncluded);
    variables.put("adjustments", labeled(added, currency));
    variables.put("includedAdjustments", labeled(adjustments(event, true), currency));
    variables.put("roundingAmount", unlessZero(rounding, currency));
    variables.put(
        "largeDifference", new RoundingSteps(currency).isLarge(rounding, total.minorUnits()));
  }

  private static List<JsonNode> adjustments(EventData event, boolean included) {
    return event
        .raw("adjustments")
        .valueStream()
        .filter(each -> each.path("amount").isIntegralNumber())
        .filter(each -> each.path("included").booleanValue(false) == included)
        .toList();
  }

  /**
   * The label is called {@code name}, because {@code label} holds a template's translated terms.
   */
  private static List<Map<String, Object>> labeled(List<JsonNode> adjustments, Currency currency) {
    return adjustments.stream()
        .map(
            each ->
                Map.<String, Object>of(
                    "name",
                    new EventData(each).text("label"),
                    "amount",
                    new Money(integer(each.path("amount")), currency)))
        .toList();
  }

  private static Object unlessZero(long amount, Currency currency) {
    return amount == 0 ? "" : new Money(amount, currency);
  }

  private static long integer(JsonNode value) {
    return value.isIntegralNumber() ? value.longValue(0) : 0;
  }
}
