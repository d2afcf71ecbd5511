package id.kabar.support.addresses;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonNamesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"a@b" : "a@b", "A@b":1.10}          | {"x" : "a@b", "x 2":1.10}
          [{"a@b":1},{"A@b":2,"a@b":3}]        | [{"x":1},{"x 2":2,"x":3}]
          {"a@b":1,"\\u0078":2,"x 2":3}        | {"x 3":1,"\\u0078":2,"x 2":3}
          {"$1\\n\\"\\\\\\/\\ud83c a\\u0040b":1} | {"$1\\u000a\\u0022\\u005c/\\ud83c x":1}
          {"🌸 a@b":"\\"a@b\\": 1"}            | {"🌸 x":"\\"a@b\\": 1"}
          {"a@b":1,, "A@b":2, "a@b             | {"x":1,, "x 2":2, "a@b
          """)
  void changesOnlyNamesAndKeepsThemDistinct(String json, String expected) {
    assertThat(replace(json)).isEqualTo(expected);
  }

  @Test
  void copiesAStringWithAMillionEscapes() {
    String rest = "\":\"" + "a\\\"".repeat(1_000_000);

    assertThat(replace("{\"a@b" + rest)).isEqualTo("{\"x" + rest);
  }

  private static String replace(String json) {
    return JsonNames.replace(json, name -> name.replaceAll("(?i)a@b", "x"));
  }
}
