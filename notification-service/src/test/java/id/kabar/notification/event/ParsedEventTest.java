package id.kabar.notification.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ParsedEventTest {

  private static final Map<String, UUID> IDS =
      Map.of("OWN", new UUID(0, 1), "COPIED", new UUID(0, 2), "RESENT", new UUID(0, 3));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
    # payload                                | copy  | resend | original
    {}                                       | false | false  | OWN
    {"copyOf": null}                         | false | false  | OWN
    {"copyOf": "COPIED"}                     | true  | false  | COPIED
    {"resendOf": "RESENT"}                   | false | true   | RESENT
    {"resendOf":"RESENT", "copyOf":"COPIED"} | true  | true   | COPIED
    """)
  void recognizesCopiesAndResends(String payload, boolean copy, boolean resend, String original) {
    ParsedEvent event = parse(payload);

    assertThat(event.lineage())
        .extracting(Lineage::isCopy, Lineage::isResend)
        .containsExactly(copy, resend);
    assertThat(event.original()).isEqualTo(IDS.get(original));
  }

  @ParameterizedTest
  @CsvSource({"erased, not a JSON object", "{\"copyOf\": 1}, copyOf is not a UUID"})
  void invalidPayloadFailsOnlyWhenItIsComposed(String payload, String reason) {
    ParsedEvent event = parse(payload);

    assertThatThrownBy(event::editableJson)
        .isInstanceOf(UnreadableRecord.class)
        .hasMessageContaining(reason);
  }

  @Test
  void addedFieldsDoNotChangeTheEvent() {
    ParsedEvent event = parse("{}");

    event.editableJson().put("customerEmail", "ani@example.com");

    assertThat(event.editableJson()).isEmpty();
  }

  private static ParsedEvent parse(String payload) {
    String json =
        payload
            .replace("COPIED", IDS.get("COPIED").toString())
            .replace("RESENT", IDS.get("RESENT").toString());
    return ParsedEvent.of(
        new Envelope(IDS.get("OWN"), UUID.randomUUID(), "any", json.getBytes(UTF_8)));
  }
}
