package id.kabar.orders.shopoutbox.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

class ShopOutboxSettingsTest {

  @ParameterizedTest
  @ValueSource(strings = {"mysql://kabar:secret@db/shop", "jdbc:sqlserver://db;password=secret"})
  void otherSchemeIsRejected(String url) {
    assertThatThrownBy(() -> settings(url))
        .hasMessageContaining("must start with jdbc:postgresql:")
        .hasMessageNotContaining("secret");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "jdbc:mysql://kabar:secret@db/shop",
        "jdbc:postgresql://db/shop?user=kabar&password=secret"
      })
  void passwordInTheUrlIsRejected(String url) {
    assertThatThrownBy(() -> settings(url))
        .hasMessageContaining("orders.shop-outbox.password")
        .hasMessageNotContaining("secret");
  }

  @Test
  void passwordOfAKeyStoreIsNeverQuoted() {
    String url = "jdbc:mysql://db/shop?trustStorePassword=secret&sslMode=verify-full";

    assertThat(List.of(settings(url), Fault.of(new SQLException("Cannot parse " + url))).toString())
        .contains("sslMode=verify-full")
        .doesNotContain("secret");
  }

  @Test
  void emptyUrlMeansOff() {
    assertThat(settings("").isEnabled()).isFalse();
    assertThat(settings("").toString()).doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({"50ms, 50", "2s, 2000", "'', 100"})
  void pollIntervalIncludesItsLimitsAndHasADefault(String value, long millis) {
    assertThat(withPollInterval(value).pollInterval()).hasMillis(millis);
  }

  @ParameterizedTest
  @ValueSource(strings = {"49ms", "2001ms", "0", "1", "-1s", "999999999999d"})
  void pollIntervalBeyondItsLimitsIsRejected(String value) {
    assertThatThrownBy(() -> withPollInterval(value))
        .rootCause()
        .hasMessageContaining("orders.shop-outbox.poll-interval must be from 50ms to 2s");
  }

  private static ShopOutboxSettings withPollInterval(String value) {
    return new Binder(new MapConfigurationPropertySource(Map.of("outbox.poll-interval", value)))
        .bindOrCreate("outbox", ShopOutboxSettings.class);
  }

  private static ShopOutboxSettings settings(String url) {
    return new ShopOutboxSettings(
        url, "kabar", "secret", Duration.ZERO, Duration.ZERO, Duration.ZERO, Duration.ofSeconds(1));
  }
}
