package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.patiently;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Shop.Purchase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Observes the emails of purchases through the provider and the operator API only. */
record Emails(Kabar kabar) {

  List<Purchase> buy(int orders) {
    return Stream.generate(kabar.shop()::buy).limit(orders).toList();
  }

  void pause() {
    command("pause");
  }

  void resume() {
    command("resume");
  }

  /** Retries, because the service may still be reconnecting to its database. */
  private void command(String name) {
    patiently(name + " is accepted")
        .ignoreExceptions()
        .untilAsserted(
            () -> kabar.operate(NOTIFICATION, "/provider/" + name, Map.of("reason", "test")));
  }

  int sentFor(Purchase purchase) {
    return kabar.provider().acceptedFor(purchase.email());
  }

  boolean hasUnknownOutcome(Purchase purchase) {
    return kabar
        .operator()
        .letterOf(purchase.orderId())
        .filter(letter -> letter.state().equals("OPEN") && letter.cause().equals("OUTCOME_UNKNOWN"))
        .isPresent();
  }

  void awaitSent(List<Purchase> purchases) {
    patiently("all emails are sent")
        .until(() -> purchases.stream().allMatch(each -> sentFor(each) > 0));
  }

  void awaitWaiting(int emails) {
    patiently(emails + " emails wait")
        .ignoreExceptions()
        .until(
            () ->
                kabar.management(NOTIFICATION).get("/provider").required("waiting").asInt()
                    == emails);
  }

  /** Waits, for at most two minutes, until all events since then are sent or dead-lettered. */
  JsonNode awaitBalance(Instant from, int events) {
    JsonNode balance =
        patiently(events + " events are accounted for")
            .pollInterval(Duration.ofMillis(500))
            .ignoreExceptions()
            .until(
                () -> kabar.management(NOTIFICATION).get("/reconciliation?from=" + from),
                report ->
                    report.at("/balance/sent").asInt() + report.at("/balance/deadLetters").asInt()
                        == events)
            .required("balance");
    assertThat(balance.required("expected").asInt()).isEqualTo(events);
    return balance;
  }
}
