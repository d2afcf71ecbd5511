package id.kabar.notification.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.web.MaskedAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeadLetterContentTest {

  @Test
  void theAddressIsMaskedAndWhatNobodyKnowsIsLeftOut() {
    var shown =
        content("{\"customerEmail\":\"budi@example.com\",\"totalAmount\":5,\"to\":\"budi\"}")
            .masked();
    assertThat(shown).hasToString("{\"totalAmount\":5,\"customerEmail\":\"b***@example.com\"}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"budi@example.com", "[\"budi@example.com\"]", "", "{\"budi@"})
  void whatIsNoJsonObjectIsNotShownAtAll(String payload) {
    assertThat(content(payload).masked()).isNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"orderId\":{\"x\":\"budi@example.com\"}}", "{\"customerEmail\":[1]}"})
  void aFieldOfAnotherShapeIsNotShown(String payload) {
    assertThat(content(payload).masked()).hasToString("{}");
  }

  @ParameterizedTest
  @CsvSource({
    "budi@example.com, b***@example.com",
    "@example.com, ***",
    "budi, ***",
    "'', ***",
    "expired@kabar.invalid, (address expired)"
  })
  void masksAddresses(String address, String masked) {
    assertThat(MaskedAddress.of(address)).isEqualTo(masked);
  }

  @Test
  void theWholeIsJsonOrTextOrBytes() {
    assertThat(content("{\"a\":1}").whole()).hasToString("{\"a\":1}");
    assertThat(content("hello").whole()).isEqualTo("hello");
    assertThat(new DeadLetterContent(new byte[] {(byte) 0xff, (byte) 0xfe}, "[]").whole())
        .isEqualTo("base64://4=");
    assertThat(new DeadLetterContent(null, "[]").whole()).isNull();
  }

  private static DeadLetterContent content(String payload) {
    return new DeadLetterContent(payload.getBytes(UTF_8), "[]");
  }
}
