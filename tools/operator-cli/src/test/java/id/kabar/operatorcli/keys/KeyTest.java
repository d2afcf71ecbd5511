package id.kabar.operatorcli.keys;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.operatorcli.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class KeyTest {

  @Test
  void printsANewKeyOnceAndItsSettingsWithoutADeployment() {
    String output = CommandRun.kabar(Map.of(), "key", "create", "shop").output();

    String key = output.lines().filter(line -> line.startsWith("kabar_")).findAny().orElseThrow();
    assertThat(key).matches("kabar_[A-Za-z0-9]{43}");
    assertThat(output).containsOnlyOnce(key);
    assertThat(output.lines())
        .contains(
            "ORDERS_ACCESS_KEYS_SHOP_HASHES=" + new ApiKey("shop", ApiKey.SCOPES, key).hash(),
            "ORDERS_ACCESS_KEYS_SHOP_SCOPES=orders:read,orders:write,emails:send");
    assertThat(CommandRun.kabar(Map.of(), "key", "create", "shop").output()).doesNotContain(key);
  }

  @Test
  void printsJsonWithTheChosenScopes() {
    CommandRun run =
        CommandRun.kabar(
            Map.of(), "key", "create", "till2", "--scopes", "orders:read orders:pay", "--json");

    JsonNode created = JsonMapper.shared().readTree(run.output());
    assertThat(created.propertyNames())
        .containsExactlyInAnyOrder("name", "key", "hash", "scopes", "settings");
    assertThat(created.at("/settings/ORDERS_ACCESS_KEYS_TILL2_SCOPES").asString())
        .isEqualTo("orders:read,orders:pay");
  }

  @Test
  void hashIsThatOfSha256sum() {
    var key =
        new ApiKey(
            "shop", List.of("orders:read"), "kabar_0123456789abcdefghijABCDEFGHIJ0123456789old");

    assertThat(key.hash())
        .isEqualTo("sha256:fc25453cbf310d992fab8376bf6fb0be91a0de0994884409b827bd7b32b352d3");
  }

  @ParameterizedTest
  @CsvSource({
    "my-shop, orders:read, lower-case letters and digits",
    "shop, orders:raed, one or more of orders:read",
    "shop, '', one or more of orders:read"
  })
  void rejectsWhatOrderServiceWouldReject(String name, String scopes, String fix) {
    CommandRun run = CommandRun.kabar(Map.of(), "key", "create", name, "--scopes", scopes);

    assertThat(run.code()).isEqualTo(2);
    assertThat(run.errors()).contains(fix);
    assertThat(run.output()).isEmpty();
  }

  /** order-service has the same test, so the two lists cannot differ. */
  @Test
  void scopesAreThoseOfTheManual() throws IOException {
    String manual = Files.readString(Path.of("../../docs/guides/authentication.md"));

    assertThat(
            Pattern.compile("\\b(orders|emails):[a-z]+")
                .matcher(manual)
                .results()
                .map(MatchResult::group))
        .hasSameElementsAs(ApiKey.SCOPES);
  }
}
