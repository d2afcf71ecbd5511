package id.kabar.notification.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Currency;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MoneyTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          id    | IDR | 15000000         | Rp 150.000
          id-ID | IDR | 15000050         | Rp 150.000,50
          id    | IDR | 1                | Rp 0,01
          id    | IDR | 9007199254740991 | Rp 90.071.992.547.409,91
          en    | IDR | 15000000         | IDR 150,000
          en-US | USD | 1250             | $12.50
          ja    | JPY | 700              | ¥700
          de    | EUR | 1250000          | 12.500,00 €
          fr    | EUR | 1250000          | 12 500,00 €
          en    | KWD | 1250             | KWD 1.250
          """)
  void formatsAmountsForTheLocale(String language, String currency, long minorUnits, String text) {
    var money = new Money(minorUnits, Currency.getInstance(currency));
    assertThat(money.format(Locale.forLanguageTag(language))).isEqualTo(text);
  }
}
