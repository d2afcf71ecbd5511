package id.kabar.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.OnlyInProof;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** An operator removes an invalid address from the shop's table as {@code kabar erase} advises. */
@ExtendWith(RunningKabar.class)
@ConnectsAShop
@Tag("slow")
@OnlyInProof(name = "scenarios", coveredBy = "EraseTest")
class InvalidAddressIT {

  private static final String ADDRESS = "\"a b\"@example.com";
  private static final Pattern REPORT = Pattern.compile("Rejected report (\\d+)");

  @Test
  void commandsInTheErrorDeleteItsFailedRows(Kabar kabar) throws Exception {
    ExampleDatabase shop = ExampleDatabase.onPostgres(kabar, "invalid_address");
    try (var _ = new ConnectedShop(kabar, shop)) {
      kabar.stack().instance(Kabar.ORDER_SERVICE).awaitReady();
      insert(
          shop,
          "payment",
          Map.of("orderNumber", "A-B", "customerEmail", ADDRESS, "totalAmount", 9));
      insert(shop, "email", Map.of("kind", "notice", "key", "a-b", "to", ADDRESS));
      Kabar.patiently("both rows have failed").until(() -> shop.rows("failed") == 2);

      Run erase = Script.run(kabar, "./kabar", "erase", "--address", ADDRESS);

      assertThat(erase.code()).isNotZero();
      assertThat(erase.output()).contains("kabar order ADDRESS", "kabar rejected --dismiss ID");
      String found = Script.run(kabar, "./kabar", "order", ADDRESS).output();
      List<String> reports = REPORT.matcher(found).results().map(it -> it.group(1)).toList();
      assertThat(reports).as(found).hasSize(2);
      for (String id : reports) {
        assertThat(Script.run(kabar, "./kabar", "rejected", "--dismiss", id).code()).isZero();
      }
      assertThat(shop.count("select count(*) from kabar_outbox")).isZero();
    }
  }

  private static void insert(ExampleDatabase shop, String type, Map<String, ?> payload) {
    shop.sql("insert into kabar_outbox (type, payload) values (?, ?)")
        .params(type, JsonMapper.shared().writeValueAsString(payload))
        .update();
  }
}
