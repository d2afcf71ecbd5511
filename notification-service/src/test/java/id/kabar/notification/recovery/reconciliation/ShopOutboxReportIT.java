package id.kabar.notification.recovery.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenOrders;
import id.kabar.notification.RunningService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ShopOutboxReportIT extends RunningService {

  @AfterEach
  void removeTheOutbox() {
    ORDERS.shopOutbox(200, GivenOrders.NO_SHOP_OUTBOX);
  }

  @Test
  void passesTheBacklogOn() {
    String backlog =
        """
        {"enabled":true,"problem":null,"waiting":2,"oldestWaitingSeconds":70,"late":true,"failed":1,"oldestFailedSeconds":5,
         "rows":[{"id":7,"type":"payment","orderNumber":"A", "reference": "1042","status":"failed","createdAt":"2026-11-30T10:15:00Z","error":"E"}],
         "unchecked":{"from":"2026-11-29T10:15:00Z","to":"2026-11-30T10:15:00Z"},"keepsOutcomes":true,
         "keepsChanges":true,"recovered":{"reports":3,"corrections":2,"erasures":1},
         "unread":{"firstId":8,"lastId":9},"acceptedAt":"2026-11-30T11:00:00Z","restoredTo":"2026-11-29T10:15:00Z"}
        """;
    ORDERS.shopOutbox(200, backlog.replaceFirst("\\{", "{\"failingTasks\":[],")); // only for alerts

    assertThat(shopOutbox()).isEqualTo(JsonMapper.shared().readTree(backlog));
  }

  @Test
  void orderServiceWithoutAShopOutboxIsNoProblem() {
    assertThat(shopOutbox().get("enabled").asBoolean()).isFalse();
    assertThat(shopOutbox().hasNonNull("problem")).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {400, 404})
  void failedRequestIsAProblem(int status) {
    ORDERS.shopOutbox(status, "{}");

    assertThat(shopOutbox().get("problem").asString()).contains("HTTP " + status);
  }

  private JsonNode shopOutbox() {
    return get("/reconciliation").get("shopOutbox");
  }
}
