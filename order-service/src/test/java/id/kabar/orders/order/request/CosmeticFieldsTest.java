package id.kabar.orders.order.request;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.api.Requests;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.receipt.Item;
import id.kabar.orders.values.receipt.Receipt;
import java.util.Collections;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Presentation never costs a customer an email. */
class CosmeticFieldsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Ani\\r\\nBcc: x' | Ani Bcc: x
          'Ani\\u0000x'     | Ani x
          'Ani\\u2028x'     | Ani x
          'Ani\\u202ego'    | Ani go
          '\\ud83d'         |
          ['Ani']           |
          """)
  void nameBecomesOneLineOrIsDropped(String given, String kept) {
    String body = order(1, "'customerName': " + given);

    assertThat(Requests.read(body, PlaceOrder.class).customerName())
        .isEqualTo(kept == null ? null : new CustomerName(kept));
    assertThat(warnings(body)).containsOnlyKeys("customerName");
    assertThat(warnings(body).toString()).doesNotContain("Ani");
  }

  @Test
  void nameWithALinkIsStoredWithAWarning() {
    String name = "You have won, claim it at https://prize.example/c?u=7";
    String body = order(1, "'customerName': '" + name + "'");

    assertThat(Requests.read(body, PlaceOrder.class).customerName())
        .isEqualTo(new CustomerName(name));
    assertThat(warnings(body)).containsOnlyKeys("customerName");
    assertThat(warnings(body).toString()).contains("link").doesNotContain("prize");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'Weg 1\\nwww.prize.example'",
        "['Weg 1', 'tg://prize.example']",
        "{'address': {'line2': 'https://prize.example'}}"
      })
  void addressWithALinkIsStoredWithAWarning(String address) {
    String data = "'data': {'deliveryAddress': " + address + "}";

    assertThat(receipt(order(1, data)).data().toString()).contains("prize.example");
    assertThat(warnings(order(1, data))).containsOnlyKeys("data");
    assertThat(Requests.warnings("{'reference': 'a', " + data + "}", ShipOrder.class))
        .containsOnlyKeys("data");
  }

  @ParameterizedTest
  @ValueSource(strings = {"J.R. Smith", "Example.com Ltd", "RT.03/RW.05", "Lale sok.no:5/2"})
  void textThatOnlyResemblesALinkCausesNoWarning(String text) {
    String fields =
        "'customerName': '%1$s', 'data': {'deliveryAddress': '%1$s', 'invoiceUrl': 'https://s.example/1'}"
            .formatted(text);

    assertThat(warnings(order(1, fields))).isEmpty();
  }

  @Test
  void longTextIsShortenedByCodePoints() {
    String body =
        order(100, "'customerName': '" + "👩".repeat(101) + "', " + items(1, "x".repeat(251)));

    assertThat(Requests.read(body, PlaceOrder.class).customerName().value())
        .isEqualTo("👩".repeat(99) + "…");
    assertThat(receipt(body).items().getFirst().name()).hasSize(250).endsWith("…");
    assertThat(warnings(body)).containsOnlyKeys("customerName", "items[0].name");
  }

  @Test
  void linesWithoutNameOrQuantityKeepTheSum() {
    String body =
        order(
            30,
            """
            'customerLocale': 1, 'items': [{'name': 'Removed', 'quantity': 0, 'unitAmount': 99},
             {'name': ' ', 'sku': 'a\\nb', 'quantity': 1, 'unitAmount': 10}, {'name': 'Fee', 'quantity': 0, 'lineAmount': 20}]
            """);

    assertThat(receipt(body).items()).extracting(Item::name).containsExactly("—", "Fee");
    assertThat(warnings(body))
        .containsOnlyKeys(
            "customerLocale", "items[0]", "items[1].name", "items[1].sku", "items[2].quantity");
  }

  @ParameterizedTest
  @CsvSource({"501, x", "500, 茶"})
  void excessItemsBecomeOneLineWithTheirSum(int count, String letter) {
    String body = order(count * 100L, items(count, letter.repeat(250)));

    Receipt receipt = receipt(body);

    assertThat(receipt.items())
        .hasSizeLessThanOrEqualTo(500)
        .last()
        .extracting(Item::name)
        .asString()
        .startsWith("… (+");
    assertThat(
            receipt.items().stream()
                .mapToLong(it -> it.quantity().longValue() * it.unitAmount())
                .sum())
        .isEqualTo(count * 100L);
    assertThat(receipt.bytes()).isLessThan(256 * 1024);
    assertThat(warnings(body)).containsOnlyKeys("items");
  }

  @Test
  void requestWithinTheLimitsIsNotChanged() {
    assertThat(warnings(order(50_000, items(500, "x".repeat(250)) + ", 'data': []"))).isEmpty();
  }

  static Stream<String> unfitValues() {
    return Stream.of(
        "'\\u0000'",
        "{'\\u0000': 1}",
        "['\\ud83d']",
        "1e999999",
        "{'a':".repeat(10) + 1 + "}".repeat(10),
        "'" + "x".repeat(32 * 1024) + "'");
  }

  @ParameterizedTest
  @MethodSource("unfitValues")
  void dataLosesOnlyWhatCannotBeStoredOrMailed(String value) {
    String body = order(1, "'data': {'a': " + value + ", 'deliveryAddress': 'Jl. Contoh'}");

    JsonNode data = receipt(body).data();

    assertThat(data.get("deliveryAddress").asString()).isEqualTo("Jl. Contoh");
    assertThat(warnings(body)).containsOnlyKeys("data");
    assertThat(warnings(order(1, "'data': " + data))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"'text'", "[1]"})
  void dataThatIsNoObjectIsDropped(String data) {
    assertThat(receipt(order(1, "'data': " + data)).data()).isNull();
    assertThat(warnings(order(1, "'data': " + data))).containsOnlyKeys("data");
  }

  @ParameterizedTest
  @CsvSource({
    "https://tracking.example/a b?c=<d>, https://tracking.example/a%20b?c=%3Cd%3E",
    "javascript:void(0),",
    "tracking.example/1,",
    "https://,",
    "https://two hosts.example/,"
  })
  void trackingUrlIsEncodedOrDropped(String given, String kept) {
    String body = "{'reference': 'a', 'trackingUrl': '" + given + "'}";

    assertThat(Requests.read(body, ShipOrder.class).trackingUrl()).isEqualTo(kept);
    assertThat(Requests.warnings(body, ShipOrder.class)).containsOnlyKeys("trackingUrl");
  }

  @Test
  void itemOfAParcelNeedsOnlyAName() {
    String body = "{'reference': 'a', 'items': [{'name': 'Mug'}]}";

    assertThat(
            Requests.read(body, ShipOrder.class)
                .parcel(Origin.Http.REQUEST)
                .details()
                .items()
                .getFirst()
                .quantity())
        .isOne();
    assertThat(Requests.warnings(body, ShipOrder.class)).containsOnlyKeys("items[0].quantity");
  }

  @Test
  void identifiersAreNeverRepaired() {
    assertThat(
            Requests.errors(
                "{'reference': 'a\\nb', 'orderNumber': '" + "1".repeat(101) + "'}",
                ShipOrder.class))
        .containsOnlyKeys("reference", "orderNumber");
  }

  private static String items(int count, String name) {
    return "'items': "
        + Collections.nCopies(count, "{'name': '" + name + "', 'quantity': 2, 'unitAmount': 50}");
  }

  private static Receipt receipt(String body) {
    return Requests.read(body, PlaceOrder.class).toNewOrder().receipt();
  }

  private static Map<String, String> warnings(String body) {
    return Requests.warnings(body, PlaceOrder.class);
  }

  private static String order(long total, String fields) {
    return "{'customerEmail': 'ani@example.com', 'totalAmount': " + total + ", " + fields + "}";
  }
}
