package id.kabar.orders.order.request;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.api.Requests;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptValidationTest {

  private static final String ITEM = "{'name': 'Kopi', 'quantity': 2, 'unitAmount': 50}";
  private static final String PARTS =
      "'items': [" + ITEM + "], 'shippingAmount': 20, 'taxAmount': 11, 'discountAmount': 5";

  @ParameterizedTest
  @CsvSource({"126, false", "115, true"})
  void infersWhetherTaxIsIncluded(long total, boolean included) {
    assertThat(
            Requests.read(order(total, PARTS), PlaceOrder.class)
                .toNewOrder()
                .receipt()
                .taxIncluded())
        .isEqualTo(included);
    assertThat(errors(total, PARTS + ", 'taxIncluded': " + !included))
        .containsOnlyKeys("totalAmount");
  }

  @Test
  void showsTheSumTogetherWithOtherErrors() {
    assertThat(errors(120, PARTS + ", 'currency': 'rupiah'"))
        .containsKey("currency")
        .containsEntry(
            "totalAmount",
            "is 120, but items 100 + shippingAmount 20 + taxAmount 11 - discountAmount 5 = 126 (115 if the prices include tax)");
  }

  @Test
  void sumDoesNotOverflow() {
    String twoTo64 = "{'name': 'x', 'quantity': 4096, 'unitAmount': 4503599627370496}";

    String largest = "{'name': 'x', 'quantity': 1, 'unitAmount': 4503599627370496}";

    assertThat(errors(100, "'items': [" + twoTo64 + "," + ITEM + "]"))
        .containsOnlyKeys("items[0].unitAmount");
    assertThat(
            errors(100, "'items': [" + (largest + ",").repeat(4096) + ITEM + "]")
                .get("totalAmount"))
        .endsWith("= 18446744073709551716");
  }

  @Test
  void chargesWithoutItemsMustFitIntoTheTotal() {
    assertThat(errors(100, "'shippingAmount': 20, 'items': [], 'data': []")).isEmpty();
    assertThat(errors(100, "'shippingAmount': 101")).containsOnlyKeys("totalAmount");
    assertThat(errors(100, "'taxAmount': 1100")).containsOnlyKeys("taxAmount");
  }

  @Test
  void namesEveryInvalidFieldOfAnItem() {
    assertThat(
            errors(
                100,
                "'items': ["
                    + ITEM
                    + ", {'name': 'a', 'quantity': '2', 'unitAmount': 1.5, 'price': 1}]"))
        .containsOnlyKeys("items[1].quantity", "items[1].unitAmount", "items[1].price");
    assertThat(errors(100, "'items': [{'name': 'a'}]"))
        .containsOnlyKeys("items[0].quantity", "items[0].unitAmount");
    assertThat(errors(100, "'items': [null]")).containsOnlyKeys("items");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          EUR | 6836    | -1   | 'items': [{'name': 'a', 'quantity': 3, 'unitAmount': 2279}]
          EUR | 6836    |      | 'items': [{'name': 'a', 'quantity': 3, 'unitAmount': 2279, 'lineAmount': 6836}]
          EUR | 5000    |      | 'items': [{'name': 'a', 'quantity': 3, 'unitAmount': 2279, 'lineAmount': 5000}]
          EUR | 6836    |      | 'items': [{'name': 'a', 'quantity': 3, 'lineAmount': 6836}]
          EUR | 900     |      | 'items': [{'name': 'a', 'quantity': 0.75, 'unit': 'kg', 'unitAmount': 1200}]
          EUR | 300     |      | 'items': [{'name': 'a', 'quantity': 0.30000000000000004, 'unitAmount': 1000}]
          EUR | 700     |      | 'items': [{'name': 'a', 'quantity': 1, 'unitAmount': 1200}, {'name': 'b', 'quantity': 1, 'unitAmount': -500}]
          EUR | 700     |      | 'items': [{'name': 'a', 'quantity': 1, 'unitAmount': 1200}, {'name': 'b', 'quantity': -1, 'unitAmount': 500}]
          EUR | 1300    |      | 'items': [{'name': 'a', 'quantity': 1, 'unitAmount': 1200}], 'adjustments': [{'label': 'Fee', 'amount': 100}, {'label': 'VAT', 'amount': 79, 'included': true}]
          EUR | 0       |      | 'items': [{'name': 'a', 'quantity': 1, 'unitAmount': 1190}], 'taxAmount': 190, 'adjustments': [{'label': 'Gift card', 'amount': -1190}]
          EUR | 0       |      | 'items': [{'name': 'a', 'quantity': 1, 'unitAmount': 1190}], 'discountAmount': 1190
          CHF | 1995    | -2   | 'items': [{'name': 'a', 'quantity': 1, 'unitAmount': 1997}]
          CHF | 1715    | -2   | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1717}]
          CHF | 1715    | -3   | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1718}]
          EUR | 1720    | 2    | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1718}]
          CAD | 1715    | -2   | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1717}]
          NZD | 1720    | 5    | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1715}]
          DKK | 1750    | -24  | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1774}]
          SEK | 800     | 40   | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 760}]
          HUF | 123500  | 200  | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 123300}]
          IDR | 1230000 | -4500 | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 1234500}]
          CLP | 12340   | -4   | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 12344}]
          IDR | 1000000 | 100  | 'items': [{'name': 'a', 'quantity': 3, 'unitAmount': 333300}]
          IDR | 3000100 | 100  | 'items': [{'name': 'a', 'quantity': 3, 'lineAmount': 1000000}, {'name': 'b', 'quantity': 3, 'lineAmount': 2000000}]
          KWD | 12340   | -9   | 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': 12349}]
          SEK | 8000    | 40   | 'items': [{'name': 'a', 'quantity': 4, 'unitAmount': 1990}]
          """)
  void acceptsAmountsAsShopsComputeThem(String currency, long total, Long rounding, String parts) {
    PlaceOrder request =
        Requests.read(order(total, "'currency': '" + currency + "', " + parts), PlaceOrder.class);

    assertThat(request.toNewOrder().receipt().roundingAmount()).isEqualTo(rounding);
  }

  @ParameterizedTest
  @CsvSource({
    "EUR, 3, 2279, 683600",
    "EUR, 3, 2279, 68",
    "EUR, 3, 2279, 6847",
    "EUR, 1, 1000, 1100",
    "EUR, 1000, 1, 10",
    "IDR, 2, 4750000, 95000",
    "IDR, 2, 4750000, 9501000",
    "JPY, 1, 700, 710",
    "KWD, 1, 12340, 12440"
  })
  void rejectsADifferenceThatRoundingCannotExplain(
      String currency, int quantity, long price, long total) {
    String parts =
        "'currency': '%s', 'items': [{'name': 'a', 'quantity': %s, 'unitAmount': %s}]"
            .formatted(currency, quantity, price);

    assertThat(errors(total, parts)).containsOnlyKeys("totalAmount");
  }

  @ParameterizedTest
  @CsvSource({
    "CHF, 1719, 1715, false",
    "CHF, 1716, 1720, false",
    "USD, 1717, 1715, false",
    "USD, 1719, 1715, false",
    "CHF, 1720, 1715, false", // the line may be one cent too high
    "NZD, 1719, 1710, true",
    "DKK, 1799, 1750, true",
    "IDR, 1239900, 1230000, true"
  })
  void acceptsATotalThatIsAlwaysRoundedDownOrUpForCash(
      String currency, long line, long total, boolean warns) {
    String body =
        order(
            total,
            "'currency': '%s', 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': %s}]"
                .formatted(currency, line));

    assertThat(Requests.read(body, PlaceOrder.class).toNewOrder().receipt().roundingAmount())
        .isEqualTo(total - line);
    assertThat(Requests.warnings(body, PlaceOrder.class).containsKey("totalAmount"))
        .isEqualTo(warns);
  }

  @ParameterizedTest
  @CsvSource({
    "CHF, 1721, 1715",
    "CHF, 1718, 1716",
    "USD, 1709, 1715",
    "GBP, 1717, 1715",
    "DKK, 1801, 1750"
  })
  void cashRoundingExplainsLessThanOneStepOfARoundTotal(String currency, long line, long total) {
    String parts =
        "'currency': '%s', 'items': [{'name': 'a', 'quantity': 1, 'lineAmount': %s}]"
            .formatted(currency, line);

    assertThat(errors(total, parts)).containsOnlyKeys("totalAmount");
  }

  @Test
  void reportedLineAmountLeavesNoRoomForAMissingCharge() {
    String line =
        "'currency': 'EUR', 'items': [{'name': 'a', 'quantity': 500, 'unitAmount': 25, 'lineAmount': 12500}]";

    assertThat(errors(12_990, line)).containsOnlyKeys("totalAmount");
  }

  @Test
  void rejectsAFactorOf100ThatDoesNotAffectTheSum() {
    assertThat(
            errors(
                6836,
                "'items': [{'name': 'a', 'quantity': 3, 'unitAmount': 227900, 'lineAmount': 6836}]"))
        .containsOnlyKeys("items[0].unitAmount");
    assertThat(errors(1000, "'adjustments': [{'label': 'VAT', 'amount': 16000, 'included': true}]"))
        .containsOnlyKeys("adjustments");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-01-26 10:15:00 UTC",
        "2026-01-26t10:15z",
        "2026-01-26T10:15:00.000+00:00",
        "2026-01-26 17:15:00 +0700",
        "2026-01-26 07:15:00-03",
        "2026-01-26 17:15:00 +0700 WIB"
      })
  void readsTheUsualSpellingsOfATime(String time) {
    assertThat(Requests.read(order(1, "'paidAt': '" + time + "'"), PlaceOrder.class).paidAt())
        .isEqualTo("2026-01-26T10:15:00Z");
  }

  @Test
  void acceptsAnIntegerAsOrderNumber() {
    assertThat(Requests.read(order(1, "'orderNumber': 1042"), PlaceOrder.class).orderNumber())
        .isEqualTo("1042");
  }

  private static Map<String, String> errors(long total, String fields) {
    return Requests.errors(order(total, fields), PlaceOrder.class);
  }

  private static String order(long total, String fields) {
    return "{'customerEmail': 'ani@example.com', 'totalAmount': " + total + ", " + fields + "}";
  }
}
