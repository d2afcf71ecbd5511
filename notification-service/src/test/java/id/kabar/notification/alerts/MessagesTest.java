package id.kabar.notification.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import org.junit.jupiter.api.Test;

class MessagesTest {

  private static final Instant SINCE = Instant.parse("2026-12-24T10:00:30Z");

  @Test
  void namesTheShopTheProblemTheCountTheFixAndThePage() {
    var messages = new Messages(new AlertSettings(null, "https://shop.example/kabar/"), "Toko Ani");

    assertThat(
            messages.about(
                new Observation(Alert.DEAD_LETTERS_OPEN, true, "Emails that need attention: 3."),
                SINCE))
        .isEqualTo(
            """
            [Kabar, Toko Ani] Problem: Emails need an operator (since 2026-12-24 10:00 UTC).
            Emails that need attention: 3.
            Open the dead letters, and replay or discard each one.
            https://shop.example/kabar/dead-letters/\
            """);
  }

  @Test
  void reportsTheEndWithoutAShopName() {
    var messages = new Messages(new AlertSettings(null, "http://localhost:9082"), "");

    assertThat(messages.about(new Observation(Alert.EVENTS_MISSING, false, ""), SINCE))
        .startsWith("[Kabar] Resolved: No event is missing (since 2026-12-24 10:00 UTC).")
        .endsWith("\nhttp://localhost:9082/");
  }

  @Test
  void rejectsAnOperatorUrlThatIsNoLink() {
    assertThatThrownBy(() -> new Messages(new AlertSettings(null, "kabar.shop.example"), ""))
        .hasMessageContaining("notification.alerts.operator-url");
  }
}
