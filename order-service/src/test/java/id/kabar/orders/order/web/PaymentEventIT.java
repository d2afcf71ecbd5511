package id.kabar.orders.order.web;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.Shop;
import id.kabar.orders.Shop.Response;
import id.kabar.orders.WholeService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The publication state of a payment event. No relay runs here. */
@WholeService
class PaymentEventIT {

  @Autowired Shop shop;

  @AfterEach
  void resumeTheRelays() {
    shop.sql().update("update outbox_bucket set paused_at = null");
  }

  @Test
  void orderThatIsNotPaidHasNone() {
    assertThat(eventOf(shop.placeOrder()).text("state")).isEqualTo("NONE");
    assertThat(shop.get("/orders/01930000-0000-7000-8000-000000000001/event").status())
        .isEqualTo(404);
  }

  @Test
  void eventInTheOutboxWaitsForARelayOrForWhoPausedThem() {
    String order = paid();
    assertThat(waitsFor(order)).isEqualTo("a relay");

    shop.sql().update("update outbox_bucket set paused_at = now()");
    shop.sql()
        .update(
            """
            insert into outbox_audit (operator, action, selected, count, reason)
            values ('sari', 'pause', 'all relays', 64, 'the topic is being moved')
            """);

    assertThat(waitsFor(order))
        .isEqualTo("the relays, which sari has paused: the topic is being moved");
  }

  @Test
  void rejectedEventShowsTheCauseAndTheNextAttempt() {
    String order = paid();
    outbox(order, "attempts = 1, last_error = 'too large', due_at = now() + interval '1 minute'");
    Response rejected = eventOf(order);
    assertThat(rejected.text("waitsFor"))
        .isEqualTo("the next attempt to publish it, after: too large");
    assertThat(rejected.text("until")).isNotEmpty();

    outbox(order, "parked_at = now()");

    assertThat(waitsFor(order)).startsWith("an operator").endsWith("too large");
  }

  @Test
  void eventThatLeftTheOutboxIsPublished() {
    String order = paid();
    shop.sql().update("delete from outbox_event where aggregate_id = ?", order);

    assertThat(eventOf(order).text("state")).isEqualTo("PUBLISHED");
  }

  private String paid() {
    String order = shop.placeOrder();
    shop.pay(order);
    return order;
  }

  private void outbox(String order, String change) {
    shop.sql().update("update outbox_event set " + change + " where aggregate_id = ?", order);
  }

  private String waitsFor(String order) {
    return eventOf(order).text("waitsFor");
  }

  private Response eventOf(String order) {
    return shop.get("/orders/" + order + "/event");
  }
}
