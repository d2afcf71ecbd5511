package id.kabar.orders.order.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Requests;
import id.kabar.orders.values.customer.CustomerLocale;
import id.kabar.orders.values.customer.CustomerName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class PlaceOrderTest {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  @Test
  void defaultsToRupiahAndAcceptsACustomerName() {
    PlaceOrder request = with("customerName", "\" Siti Nurhaliza\u00a0\"");

    assertThat(request.toNewOrder().currency()).isEqualTo("IDR");
    assertThat(request.customerName()).isEqualTo(new CustomerName("Siti Nurhaliza"));
    assertThat(request.toString()).doesNotContain("Siti");
    assertThat(with("currency", "null").toNewOrder().currency()).isEqualTo("IDR");
  }

  @ParameterizedTest
  @CsvSource({
    "en-GB, en-GB",
    "en_us, en-US",
    "zh-hant-tw, zh-Hant-TW",
    "in, id",
    "en_US.UTF-8, en-US",
    "de_DE@euro, de-DE",
    "'id-ID,id;q=0.9', id-ID",
    "C.UTF-8, ",
    "POSIX, ",
    "Bahasa Indonesia, ",
    "*, ",
    "'', ",
    "' ', ",
  })
  void languageIsKeptAsACanonicalTag(String given, String kept) {
    assertThat(with("customerLocale", '"' + given + '"').customerLocale())
        .isEqualTo(kept == null ? null : new CustomerLocale(kept));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Ani", "D'Angelo-Łukasz, Jr.", "محمد‌رضا", "山田 太郎", "👩‍💻"})
  void takesNamesOfAllTheWorld(String name) {
    assertThat(with("customerName", '"' + name + '"').customerName())
        .isEqualTo(new CustomerName(name));
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "0.0, 0",
    "1, 1",
    "9007199254740991, 9007199254740991",
    "150000.0, 150000",
    "1.5e5, 150000",
    "15E+4, 150000",
    "1500000e-1, 150000"
  })
  void acceptsEveryAmountThatADoubleRepresentsExactly(String written, long amount) {
    assertThat(with("totalAmount", written).totalAmount()).isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({"idr, IDR", "' Usd ', USD", "CHW, CHW", "VED, VED", "XOF, XOF", "KWD, KWD"})
  void takesACurrencyAsItIsTyped(String typed, String currency) {
    assertThat(with("currency", '"' + typed + '"').toNewOrder().currency()).isEqualTo(currency);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEM (German Mark)", "HRK (Croatian Kuna)", "TRL (Turkish Lira"})
  void rejectsAndNamesACurrencyThatNoLongerExists(String currency) {
    assertThatExceptionOfType(InvalidValue.class)
        .isThrownBy(() -> PaymentCurrency.read(currency.substring(0, 3)))
        .withMessageContaining(currency)
        .withMessageContaining("no longer exists");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-11-30T02:30:00Z",
        "2026-11-30T09:30+07:00",
        "2026-11-30 09:30:00+07",
        "2026-11-30T09:30:00+0700",
        "2026-11-30 09:30:00 +0700",
        "2026-11-30T02:30:00.0000001Z"
      })
  void readsTimesAsShopsWriteThem(String time) {
    assertThat(with("paidAt", '"' + time + '"').paidAt()).isEqualTo("2026-11-30T02:30:00Z");
  }

  @Test
  void noCurrencyIsAssumed() {
    assertThatThrownBy(() -> new Binder().bindOrCreate("orders", CurrencySettings.class))
        .rootCause()
        .hasMessageContainingAll("ORDERS_DEFAULT_CURRENCY", "required", "none");
  }

  @Test
  void defaultCurrencyIsACurrentCodeOrNone() {
    assertThat(GivenCurrency.of("eur").value()).isEqualTo(new PaymentCurrency("EUR"));
    assertThat(GivenCurrency.of("none").value()).isNull();
    assertThatThrownBy(() -> GivenCurrency.of("euro"))
        .hasMessageContaining("orders.default-currency");
  }

  /** A field, and what it cannot be. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          currency       | "rupiah" | "" | "IDRX" | "ABC" | "XAU" | "XXX" | 360 | []
          totalAmount    | -1 | 10.5 | 1e-3 | 4503599627370497.25 | 9007199254740991.5
          totalAmount    | 9007199254740992 | 9223372036854775808 | 123456789012345678901234567890
          paidAt         | "2026-11-30" | "2026-11-30T10:00:00" | "30.11.2026 10:00 +01:00" | 1796032800
          paidAt         | "2026-12-02T12:00:01Z" | "1970-01-01T00:00:00Z" | "0001-01-01T00:00:00Z"
          totalAmount    | 1e999999999 | 1e-999999999 | "15000" | true | null | [1] | {}
          """)
  void rejectsInvalidFieldValues(ArgumentsAccessor row) {
    for (Object value : row.toList().subList(1, row.size())) {
      assertRejected(row.getString(0), value.toString());
    }
  }

  @Test
  void hasNoTextAndNoNumberWithoutAnEnd() {
    String language = "en-x" + "-abcdefgh".repeat(6) + "-abcde";
    assertThat(with("customerLocale", '"' + language + '"').customerLocale().value()).hasSize(64);
    assertThat(with("customerName", '"' + "👩".repeat(100) + '"').customerName()).isNotNull();

    assertThat(with("customerLocale", '"' + language + "f\"").customerLocale()).isNull();
    for (String digits : List.of("9".repeat(900), "1." + "0".repeat(900), "0." + "0".repeat(900))) {
      assertRejected("totalAmount", digits);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "null", "1", "\"x\""})
  void isAnObject(String document) {
    assertThatExceptionOfType(InvalidRequest.class)
        .isThrownBy(() -> Requests.read(document, PlaceOrder.class))
        .withMessageContaining("JSON object");
  }

  private static void assertRejected(String field, String value) {
    assertThatExceptionOfType(InvalidRequest.class)
        .as("%s: %s", field, value)
        .isThrownBy(() -> with(field, value))
        .withMessage("1 field is invalid.");
  }

  /** An order with one field of this JSON. */
  private static PlaceOrder with(String field, String value) {
    ObjectNode document = JSON.createObjectNode();
    document.put("customerEmail", "ani@example.com").put("totalAmount", 1);
    document.set(field, JSON.readTree(value));
    return Requests.read(document, PlaceOrder.class);
  }
}
