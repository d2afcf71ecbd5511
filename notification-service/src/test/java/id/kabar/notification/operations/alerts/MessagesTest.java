package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.notification.settings.GivenSettings;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class MessagesTest {

  private static final Instant SINCE = Instant.parse("2026-12-24T10:00:30Z");

  @Test
  void namesTheShopTheProblemTheCountTheFixAndThePage() {
    var messages =
        new Messages(
            new AlertSettings(null, "https://shop.example/kabar/"),
            "Toko Ani",
            GivenSettings.email("time-zone", "Asia/Jakarta"));

    assertThat(
            messages.about(
                new Observation(Alert.DEAD_LETTERS_OPEN, true, "Emails that need attention: 3."),
                SINCE,
                0))
        .isEqualTo(
            """
            [Kabar, Toko Ani] Problem: Some customers may have got no email (since 2026-12-24 17:00 Asia/Jakarta).
            Emails need an operator. Emails that need attention: 3.
            Open the dead letters, and replay or discard each one.
            https://shop.example/kabar/dead-letters/\
            """);
  }

  @Test
  void reportsTheEndWithoutAShopName() {
    var messages =
        new Messages(new AlertSettings(null, "http://localhost:9082"), "", GivenSettings.email());

    assertThat(messages.about(new Observation(Alert.EVENTS_MISSING, false, ""), SINCE, 0))
        .startsWith("[Kabar] Resolved: No email is missing (since 2026-12-24 10:00 UTC).")
        .endsWith("\nhttp://localhost:9082/");
  }

  @Test
  void rejectsAnOperatorUrlThatIsNoLink() {
    assertThatThrownBy(
            () ->
                new Messages(
                    new AlertSettings(null, "kabar.shop.example"), "", GivenSettings.email()))
        .hasMessageContaining("notification.alerts.operator-url");
  }
}
