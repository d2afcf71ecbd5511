package id.kabar.orders.shopoutbox.connection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

  private static ShopOutboxSettings settings(String url) {
    return new ShopOutboxSettings(
        url, "kabar", "secret", Duration.ZERO, Duration.ZERO, Duration.ZERO);
  }
}
