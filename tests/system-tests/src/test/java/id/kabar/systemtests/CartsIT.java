package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.testservers.OnlyInProof;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Currency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Every cart that shop software computes gets a receipt whose printed lines add up. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
@OnlyInProof(
    name = "carts",
    coveredBy = {"ReceiptValidationTest", "EmailRendererTest"})
class CartsIT {

  private static final long SEED = Long.getLong("kabar.prove.seed", 19);
  private static final int CARTS = Integer.getInteger("kabar.carts", 1_000);

  /** Fewer than the stub keeps messages. */
  private static final int BATCH = 100;

  private static final String AMOUNT = "(-?)[^\\d\\s]+ ?([\\d,.]+)";
  private static final Pattern ITEM =
      Pattern.compile("(?m)^  (?:.* x .* = |(?:.* x|Quantity:) .* \\(Total: )" + AMOUNT + "\\)?$");
  private static final Pattern CHARGE =
      Pattern.compile(
          "(?m)^(?:Discount|Shipping|Tax|VAT \\d+ %|Gift card|Rounding|Other): " + AMOUNT + "$");
  private static final Pattern SUBTOTAL = Pattern.compile("(?m)^Subtotal: " + AMOUNT);
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total: " + AMOUNT);

  @Test
  void eachCartGetsAReceiptThatAddsUp(Kabar kabar) {
    Random random = new Random(SEED);
    List<String> receipts = new ArrayList<>();
    while (receipts.size() < CARTS) {
      Map<String, Cart> carts = new LinkedHashMap<>();
      for (int i = 0; i < BATCH; i++) {
        Cart cart = new Cart(random);
        carts.put(pay(kabar, cart, "CART-" + SEED + "-" + (receipts.size() + i)), cart);
      }
      carts.forEach((address, cart) -> receipts.add(checkedReceipt(kabar, address, cart)));
    }

    assertThat(receipts)
        .as("the carts are as difficult as intended")
        .anyMatch(text -> text.contains("Rounding: "))
        .anyMatch(text -> text.contains("Total: €0.00"))
        .anyMatch(text -> text.contains(" kg x KWD"));
  }

  /** Returns the customer's address. */
  private static String pay(Kabar kabar, Cart cart, String number) {
    String address = number + "@" + Shop.CUSTOMERS;
    Map<String, Object> report = cart.report();
    report.putAll(
        Map.of("orderNumber", number, "customerEmail", address, "customerLocale", "en-US"));

    var response = kabar.shop().orders().call("POST", "/payments", report);

    assertThat(response.status()).as("%s: %s", report, response.text()).isEqualTo(201);
    return address;
  }

  private static String checkedReceipt(Kabar kabar, String address, Cart cart) {
    String text = kabar.awaitMessages(address, 1).getFirst().required("text").asString();
    List<BigDecimal> items = amounts(ITEM, text);
    BigDecimal total = amounts(TOTAL, text).getFirst();
    int digits =
        Currency.getInstance(cart.report().get("currency").toString()).getDefaultFractionDigits();

    assertThat(items).as(text).hasSize(cart.lines());
    assertThat(amounts(SUBTOTAL, text))
        .as(text)
        .allMatch(subtotal -> subtotal.compareTo(sum(items)) == 0);
    assertThat(sum(items).add(sum(amounts(CHARGE, text)))).as(text).isEqualByComparingTo(total);
    assertThat(total).as(text).isEqualByComparingTo(BigDecimal.valueOf(cart.total(), digits));
    return text;
  }

  private static List<BigDecimal> amounts(Pattern line, String text) {
    return line.matcher(text)
        .results()
        .map(found -> new BigDecimal(found.group(1) + found.group(2).replace(",", "")))
        .toList();
  }

  private static BigDecimal sum(List<BigDecimal> amounts) {
    return amounts.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
  }
}
