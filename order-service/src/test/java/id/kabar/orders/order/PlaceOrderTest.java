package id.kabar.orders.order;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.api.Requests;
import id.kabar.orders.customer.CustomerLocale;
import id.kabar.orders.customer.CustomerName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

class PlaceOrderTest {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

  @Test
  void isInRupiahUnlessItSaysOtherwiseAndMayTellTheCustomersName() {
    PlaceOrder request = with("customerName", "\" Siti Nurhaliza\u00a0\"");

    assertThat(request.currencyCode()).isEqualTo("IDR");
    assertThat(request.customerName()).isEqualTo(new CustomerName("Siti Nurhaliza"));
    assertThat(request.toString()).doesNotContain("Siti");
    assertThat(with("currency", "null").currencyCode()).isEqualTo("IDR");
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
    "1, 1",
    "9007199254740991, 9007199254740991",
    "150000.0, 150000",
    "1.5e5, 150000",
    "15E+4, 150000",
    "1500000e-1, 150000"
  })
  void takesEveryAmountThatDoublesTellHoweverItIsWritten(String written, long amount) {
    assertThat(with("totalAmount", written).totalAmount()).isEqualTo(amount);
  }

  @ParameterizedTest
  @CsvSource({"idr, IDR", "' Usd ', USD", "CHW, CHW", "VED, VED", "XOF, XOF", "KWD, KWD"})
  void takesACurrencyAsItIsTyped(String typed, String currency) {
    assertThat(with("currency", '"' + typed + '"').currencyCode()).isEqualTo(currency);
  }

  @ParameterizedTest
  @ValueSource(strings = {"DEM (German Mark)", "HRK (Croatian Kuna)", "TRL (Turkish Lira"})
  void refusesACurrencyThatNoLongerExistsByItsName(String currency) {
    assertThatExceptionOfType(InvalidValue.class)
        .isThrownBy(() -> PaymentCurrency.read(currency.substring(0, 3)))
        .withMessageContaining(currency)
        .withMessageContaining("no longer exists");
  }

  /** A field, and what it cannot be. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          customerLocale | 1 | ["id"]
          customerName   | "Ani\\r\\nBcc: x" | "Ani\\u0000x" | "Ani\\u2028x" | "Ani \\u202ego" | "\\ud83d"
          currency       | "rupiah" | "" | "IDRX" | "ABC" | "XAU" | "XXX" | 360 | []
          totalAmount    | 0 | -1 | -0 | 0.0 | 10.5 | 1e-3 | 4503599627370497.25 | 9007199254740991.5
          totalAmount    | 9007199254740992 | 9223372036854775808 | 123456789012345678901234567890
          totalAmount    | 1e999999999 | 1e-999999999 | "15000" | true | null | [1] | {}
          """)
  void refusesWhatAFieldCannotBe(ArgumentsAccessor row) {
    for (Object value : row.toList().subList(1, row.size())) {
      assertRefused(row.getString(0), value.toString());
    }
  }

  @Test
  void hasNoTextAndNoNumberWithoutAnEnd() {
    String language = "en-x" + "-abcdefgh".repeat(6) + "-abcde";
    assertThat(with("customerLocale", '"' + language + '"').customerLocale().value()).hasSize(64);
    assertThat(with("customerName", '"' + "👩".repeat(100) + '"').customerName()).isNotNull();

    assertThat(with("customerLocale", '"' + language + "f\"").customerLocale()).isNull();
    assertRefused("customerName", '"' + "a".repeat(101) + '"');
    for (String digits : List.of("9".repeat(900), "1." + "0".repeat(900), "0." + "0".repeat(900))) {
      assertRefused("totalAmount", digits);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"[]", "null", "1", "\"x\""})
  void isAnObject(String document) {
    assertThatExceptionOfType(InvalidRequest.class)
        .isThrownBy(() -> Requests.read(document, PlaceOrder.class))
        .withMessageContaining("JSON object");
  }

  private static void assertRefused(String field, String value) {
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
