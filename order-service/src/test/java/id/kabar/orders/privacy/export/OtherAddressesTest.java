package id.kabar.orders.privacy.export;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.values.customer.EmailAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

class OtherAddressesTest {

  private static final String BUDI = "budi@example.com";
  private static final String DIGEST = "0123abcd@kabar.invalid";

  @ParameterizedTest
  @ValueSource(strings = {BUDI, DIGEST})
  void hidesAnAddressInValuesAndNamesHoweverItIsEscaped(String former) {
    String json =
        """
        {"Budi@example.com":[{"a":"To\\nbudi@example.com"},"budi\\u0040example.com","\\fbudi@example.com","\\bani@example.com"]}\
        """;

    assertThat(hide(json, former))
        .isEqualTo(
            """
            {"(another address)":[{"a":"To\\n(another address)"},"(another address)","\\f(another address)","\\bani@example.com"]}\
            """);
  }

  @ParameterizedTest
  @ValueSource(strings = {BUDI, DIGEST})
  void hidesAnAddressWithAQuotedLocalPart(String former) {
    assertThat(hide("[\"To \\\"budi\\\"@example.com\"]", former))
        .isEqualTo("[\"To (another address)\"]");
  }

  @ParameterizedTest
  @ValueSource(strings = {BUDI, DIGEST})
  void keepsNumbersAsTheyWereWritten(String former) {
    String json = "[1.10,1e400,-0,12345678901234567890.123456789012,true,null,{},[]]";

    assertThat(hide(json, former)).isEqualTo(json);
  }

  @Test
  void hiddenNamesStayDistinct() {
    String json = "{\"budi@example.com\":1,\"Budi@example.com\":2}";

    assertThat(hide(json, BUDI)).isEqualTo("{\"(another address)\":1,\"(another address) 2\":2}");
  }

  @Test
  void hiddenNameDoesNotTakeTheNameOfAnotherField() {
    String json = "{\"budi@example.com\":1,\"(another address)\":2}";

    assertThat(hide(json, BUDI)).isEqualTo("{\"(another address) 2\":1,\"(another address)\":2}");
  }

  @Test
  void keepsEmojiAndHalvesOfCharacters() {
    String json = "{\"🌸\":\"🌸 \\ud83c a \\udf38 $1 \\\\\"}";

    assertThat(JsonMapper.shared().readTree(hide(json, BUDI)))
        .isEqualTo(JsonMapper.shared().readTree(json));
  }

  @Test
  void doesNotCopyAnEntryWithoutAnotherPersonsAddress() {
    String json = "{\"to\" : \"ani@example.com\"}";

    assertThat(hide(json, "ANI@example.com")).isSameAs(json);
  }

  private static String hide(String json, String former) {
    return OtherAddresses.hide(json, List.of(former), new EmailAddress("ani@example.com"));
  }
}
