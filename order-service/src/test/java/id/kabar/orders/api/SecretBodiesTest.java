package id.kabar.orders.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class SecretBodiesTest {

  private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"message": {"text": "#"}, "secret": true}                             | 2026-01-01T01:00:00Z
          {"message": {"text": "#"}, "secret": true                              | 2026-01-01T01:00:00Z
          {"kind": "a", "data": "#", "Secret": "yes"}, {}                        | 2026-01-01T01:00:00Z
          {"to": 1, "a": "#", "secret": 1, "expiresAt": "2026-01-01T00:05:00Z"}  | 2026-01-01T00:05:00Z
          {"message": {"text": "#", "secret": true}}                             |
          {"orderNumber": "#", "secret": true}                                   |
          {"orderNumber": "#", "secret": true                                    |
          """)
  void findsTheExpiryAfterAnyAmountOfText(String template, Instant expiry) {
    byte[] body = template.replace("#", "a".repeat(100_000)).getBytes(UTF_8);

    assertThat(SecretBodies.expiryOf(() -> new ByteArrayInputStream(body), CREATED))
        .isEqualTo(Optional.ofNullable(expiry));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"message": {"text": "1234"}, "data": {}}                  | {"data":{}}
          {"message": {"text": "1234"}, "data": {}, "secret": true}  | {"secret":true}
          {"kind": "a", "data": {}}                                  | {"kind":"a","data":{}}
          ["message"]                                                | ["message"]
          """)
  void removesWhatADigestCouldConfirm(String given, String remaining) {
    JsonNode body = JsonMapper.shared().readTree(given);

    boolean removed = SecretBodies.removeSecret(body);

    assertThat(body).hasToString(remaining);
    assertThat(removed).isEqualTo(given.contains("1234"));
  }
}
