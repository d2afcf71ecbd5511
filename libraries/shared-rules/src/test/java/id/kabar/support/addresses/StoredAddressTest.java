package id.kabar.support.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredAddressTest {

  private final StoredAddress ani = new StoredAddress(List.of("ani@example.com"));

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ani@example.com",
        "was 'ani@example.com'",
        "typo...ani@example.com",
        "street\\nani@example.com",
        "?email=ani%40example.com",
        "<Ani@Example.com>",
        "write to ani@example.com."
      })
  void isFoundAsAWord(String text) {
    assertThat(ani.isIn(text)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"to \"ani\"@example.com", "to \\\"ani\\\"@example.com"})
  void quotedLocalPartIsReplacedWholeAlsoInJson(String text) {
    var quoted = new StoredAddress(List.of("\"ani\"@example.com"));

    assertThat(text.replaceAll(quoted.pattern(), "erased")).isEqualTo("to erased");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rani@example.com",
        "o'ani@example.com",
        "éani@example.com",
        "r&ani@example.com",
        "x.ani@example.com",
        "ani@example.com.au",
        "ani"
      })
  void isNotFoundInAnotherAddress(String text) {
    assertThat(ani.isIn(text)).isFalse();
  }
}
