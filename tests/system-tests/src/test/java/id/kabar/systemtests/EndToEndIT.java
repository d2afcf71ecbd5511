package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.Figures;
import id.kabar.localstack.ShopDatabase;
import id.kabar.systemtests.Shop.Purchase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The quick tier's test of the whole product, with every service in a process of its own. */
@ExtendWith(RunningKabar.class)
class EndToEndIT {

  @Test
  void eachPaymentGetsOneEmailAlthoughARelayAndTheConsumerAreKilled(Kabar kabar) {
    int mailedBefore = kabar.figures().mailed();
    kabar
        .provider()
        .breaks(
            """
            {"mode": "delay", "delayMillis": 60000, "afterAccepting": true, "address": "^unanswered"}
            """);

    List<Purchase> purchases = new ArrayList<>(buy(kabar, 10));
    kabar.kill(RELAY);
    purchases.addAll(buy(kabar, 9));
    purchases.add(kabar.shop().buy("unanswered"));
    String unanswered = kabar.eventOf(purchases.getLast());
    kabar.awaitEmail(unanswered);
    kabar.kill(NOTIFICATION);
    assertThat(kabar.databases().mayBeSent(unanswered)).as("its outcome is unknown").isTrue();
    assertThat(kabar.databases().stateOf(unanswered)).get().isNotEqualTo("SENT");
    kabar.provider().works();
    purchases.addAll(buy(kabar, 10));

    Figures history = kabar.settle().figures();
    assertThat(history.mailed()).isEqualTo(mailedBefore + 30);
    assertThat(purchases)
        .allSatisfy(each -> assertThat(kabar.provider().acceptedFor(each.email())).isOne());
  }

  @Test
  void committedRowGetsOneEmailAndItsOutcomeAndARolledBackRowGetsNone(Kabar kabar)
      throws SQLException {
    try (Connection shop = ShopDatabase.of(kabar.stack()).connect()) {
      shop.setAutoCommit(false);
      paymentBy("rolled-back").insert(shop);
      shop.rollback();
      paymentBy("committed").insert(shop);
      shop.commit();
      shop.setAutoCommit(true);

      String outcome =
          Kabar.patiently("the row's outcome")
              .until(() -> outcomeOf("committed", shop), it -> !it.isEmpty());

      assertThat(outcome).startsWith("sent ");
      assertThat(kabar.provider().accepted(outcome.substring("sent ".length()))).isOne();
      assertThat(kabar.provider().acceptedFor("committed@example.com")).isOne();
      assertThat(kabar.provider().acceptedFor("rolled-back@example.com")).isZero();
    }
  }

  private static ShopDatabase.Row paymentBy(String name) {
    return ShopDatabase.Row.of(
        "payment",
        Map.of("orderNumber", name, "customerEmail", name + "@example.com", "totalAmount", 100));
  }

  private static String outcomeOf(String orderNumber, Connection shop) throws SQLException {
    try (var query =
        shop.prepareStatement(
            "select coalesce(outcome, '') from kabar_outbox where order_number = ?")) {
      query.setString(1, orderNumber);
      ResultSet row = query.executeQuery();
      return row.next() ? row.getString(1) : "";
    }
  }

  private static List<Purchase> buy(Kabar kabar, int orders) {
    return Stream.generate(kabar.shop()::buy).limit(orders).toList();
  }
}
