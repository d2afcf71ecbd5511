package id.kabar.systemtests;

import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

/**
 * A random cart, computed with exact prices and rounded the way shop software does it. It does not
 * know Kabar's rules, so its parts often miss its total.
 */
final class Cart {

  /** Where a shop rounds. */
  private enum Rounds {
    PER_UNIT,
    PER_LINE,
    IN_TOTAL
  }

  private static final List<String> CURRENCIES = List.of("EUR", "USD", "JPY", "KWD", "IDR");
  private static final List<Integer> TAX_PERCENTS = List.of(0, 7, 11, 19);

  private final Random random;
  private final Currency currency;
  private final Rounds rounds;
  private final boolean showsNet;
  private final boolean sendsLineAmounts;
  private final List<Map<String, Object>> items = new ArrayList<>();
  private final List<Map<String, Object>> adjustments = new ArrayList<>();
  private final Map<Integer, Double> taxes = new TreeMap<>();
  private final Map<String, Object> report = new LinkedHashMap<>();
  private double gross;

  Cart(Random random) {
    this.random = random;
    currency = Currency.getInstance(CURRENCIES.get(random.nextInt(CURRENCIES.size())));
    rounds = Rounds.values()[random.nextInt(Rounds.values().length)];
    showsNet = random.nextBoolean();
    sendsLineAmounts = random.nextBoolean();
    for (int lines = 1 + random.nextInt(6); lines > 0; lines--) {
      addLine();
    }
    addTaxes();
    addCharges();
    report.put("currency", currency.getCurrencyCode());
    report.put("items", items);
    report.put("adjustments", adjustments);
    report.put("totalAmount", total());
  }

  /** The fields of the payment, except its number and its customer. */
  Map<String, Object> report() {
    return new LinkedHashMap<>(report);
  }

  long total() {
    return Math.max(0, round(gross));
  }

  int lines() {
    return items.size();
  }

  private void addLine() {
    int percent = TAX_PERCENTS.get(random.nextInt(TAX_PERCENTS.size()));
    double factor = 1 + percent / 100.0;
    double entered = step() * random.nextInt(100, 20_000);
    double netUnit = random.nextBoolean() ? entered : entered / factor; // entered net or gross
    boolean weighed = random.nextInt(5) == 0;
    double quantity =
        weighed
            ? random.nextInt(50, 3_000) / 1_000.0
            : 1 + random.nextInt(random.nextBoolean() ? 3 : 40);
    double netLine = line(netUnit, quantity);
    double grossLine = line(netUnit * factor, quantity);
    gross += grossLine;
    taxes.merge(percent, grossLine - netLine, Double::sum);
    Map<String, Object> item = new LinkedHashMap<>();
    item.put("name", "Product");
    item.put("quantity", quantity);
    item.put("unit", weighed ? "kg" : "");
    item.put("unitAmount", round(showsNet ? netUnit : netUnit * factor));
    if (sendsLineAmounts) {
      item.put("lineAmount", round(showsNet ? netLine : grossLine));
    }
    items.add(item);
  }

  private double line(double unit, double quantity) {
    return switch (rounds) {
      case PER_UNIT -> round(round(unit) * quantity);
      case PER_LINE -> round(unit * quantity);
      case IN_TOTAL -> unit * quantity;
    };
  }

  private void addTaxes() {
    if (random.nextBoolean()) {
      report.put(
          "taxAmount", round(taxes.values().stream().mapToDouble(Double::doubleValue).sum()));
    } else {
      taxes.forEach(
          (percent, tax) ->
              adjustments.add(
                  Map.of(
                      "label",
                      "VAT " + percent + " %",
                      "amount",
                      round(tax),
                      "included",
                      !showsNet)));
    }
  }

  private void addCharges() {
    if (random.nextBoolean()) {
      long shipping = step() * random.nextInt(300, 900);
      report.put("shippingAmount", shipping);
      gross += shipping;
    }
    double coupon = random.nextInt(10) == 0 ? gross : gross * random.nextInt(5, 50) / 100;
    switch (random.nextInt(6)) {
      case 0 -> report.put("discountAmount", round(coupon));
      case 1 -> adjustments.add(Map.of("label", "Gift card", "amount", -round(coupon)));
      case 2 -> items.add(Map.of("name", "Voucher", "quantity", 1, "unitAmount", -round(coupon)));
      default -> coupon = 0;
    }
    gross -= coupon;
  }

  /** Shops count in whole rupiah, although the currency has two decimals. */
  private long step() {
    return currency.getCurrencyCode().equals("IDR") ? 100 : 1;
  }

  private long round(double amount) {
    return Math.round(amount / step()) * step();
  }
}
