package id.kabar.localstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** order-service reads the sample database unless the user names another one. */
class ShopOutboxWiringTest {

  @TempDir private Path folder;

  @Test
  void sampleDatabaseIsTheDefault() {
    assertThat(wiring(Map.of("ORDERS_SHOP_OUTBOX_URL", "")))
        .containsEntry("ORDERS_SHOP_OUTBOX_URL", "jdbc:postgresql://localhost:15432/shop");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ORDERS_SHOP_OUTBOX_URL", "ORDERS_SHOPOUTBOX_URL"})
  void usersVariableIsNotOverridden(String name) {
    assertThat(wiring(Map.of(name, "jdbc:mariadb://localhost/toko")).keySet())
        .noneMatch(it -> it.startsWith("ORDERS_SHOP"));
  }

  @Test
  void usersFileIsNotOverridden() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("own.yaml"),
            "orders:\n  shop-outbox:\n    url: jdbc:mariadb://localhost/toko");

    assertThat(wiring(Map.of("SPRING_CONFIG_IMPORT", "file:" + file)).keySet())
        .noneMatch(it -> it.startsWith("ORDERS_SHOP"));
  }

  @Test
  void restartWithoutTheUsersUrlIsRefused() {
    wiring(Map.of("ORDERS_SHOP_OUTBOX_URL", "jdbc:mariadb://localhost/toko"));

    assertThatThrownBy(() -> wiring(Map.of())).hasMessageContaining("reads your shop's database");
  }

  private Map<String, String> wiring(Map<String, String> user) {
    LocalStack stack = LocalStack.at(folder.resolve("data"), 0);
    stack.folder().claim();
    Blueprint blueprint = new Blueprint(stack);
    blueprint.userEnvironment = user;
    return blueprint.environment(Service.ORDER_SERVICE.number(1), List.of(8080, 9080));
  }
}
