package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.api.Requests;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ReceiptValidationTest {

  private static final String ITEM = "{'name': 'Kopi', 'quantity': 2, 'unitAmount': 50}";
  private static final String PARTS =
      "'items': [" + ITEM + "], 'shippingAmount': 20, 'taxAmount': 11, 'discountAmount': 5";

  @ParameterizedTest
  @CsvSource({"126, false", "115, true"})
  void infersWhetherTaxIsIncluded(long total, boolean included) {
    assertThat(Requests.read(order(total, PARTS), PlaceOrder.class).receipt().taxIncluded())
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

    assertThat(errors(100, "'items': [" + twoTo64 + "," + ITEM + "]").get("totalAmount"))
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
                    + ", {'name': ' ', 'quantity': '2', 'unitAmount': -1, 'sku': 'a\\nb', 'price': 1}]"))
        .containsOnlyKeys(
            "items[1].name",
            "items[1].quantity",
            "items[1].unitAmount",
            "items[1].sku",
            "items[1].price")
        .containsEntry("items[1].name", "is required");
    assertThat(errors(100, "'items': [null]")).containsOnlyKeys("items");
  }

  @Test
  void limitsTheNumberAndSizeOfItems() {
    assertThat(errors(50_000, items(500, "x".repeat(250)))).isEmpty();
    assertThat(errors(50_100, items(501, "x")))
        .isEqualTo(Map.of("items", "must have at most 500 elements"));
    assertThat(errors(100, items(1, "x".repeat(251)))).containsOnlyKeys("items[0].name");
    assertThat(errors(50_000, items(500, "茶".repeat(250))).get("items"))
        .endsWith("the limit is 262144");
  }

  static Stream<String> invalidData() {
    return Stream.of(
        "'text'",
        "[1]",
        "{'a': '\\u0000'}",
        "{'\\u0000': 1}",
        "{'a': ['\\ud83d']}",
        "{'a': 1e999999}",
        "{'a':".repeat(11) + 1 + "}".repeat(11),
        "{'a': '" + "x".repeat(32 * 1024) + "'}");
  }

  @ParameterizedTest
  @MethodSource("invalidData")
  void rejectsDataThatCouldNotBeStoredOrMailed(String data) {
    assertThat(errors(1, "'data': " + data)).containsOnlyKeys("data");
  }

  @Test
  void acceptsAnIntegerAsOrderNumber() {
    assertThat(Requests.read(order(1, "'orderNumber': 1042"), PlaceOrder.class).orderNumber())
        .isEqualTo("1042");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "javascript:void(0)",
        "tracking.example/1",
        "https://",
        "https://tracking.example/a b"
      })
  void trackingUrlMustBeAWebAddress(String url) {
    assertThat(Requests.errors("{'reference': 'a', 'trackingUrl': '" + url + "'}", ShipOrder.class))
        .containsOnlyKeys("trackingUrl");
  }

  private static String items(int count, String name) {
    return "'items': " + Collections.nCopies(count, ITEM.replace("Kopi", name));
  }

  private static Map<String, String> errors(long total, String fields) {
    return Requests.errors(order(total, fields), PlaceOrder.class);
  }

  private static String order(long total, String fields) {
    return "{'customerEmail': 'ani@example.com', 'totalAmount': " + total + ", " + fields + "}";
  }
}
