package id.kabar.notification.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The overview for operators and readers, in a browser. */
@Tag("slow")
class OverviewPageIT extends ServiceWithWebhooks {

  @RegisterExtension static final Browser browser = new Browser();

  private final UUID event = UUID.randomUUID();

  /** They would count in the balance, and as a delay. */
  @BeforeEach
  void removeWhatOtherTestsLeftWaiting() {
    jdbc.sql("truncate expected_event, expected_event_count").update();
    jdbc.sql("delete from inbox").update();
  }

  @AfterEach
  void theConsoleShowsNoError() {
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void showsTheStateOfSendingAndItsChart() throws IOException {
    paidOrder(event);
    awaitSent(event);
    open("operator");

    browser.shows("#provider[data-tone=wait]", "Kabar cannot tell");
    try (var _ = ORDERS.hasAnEmptyFeed()) {
      browser.shows("#provider[data-tone=good]", "Emails are being sent");
      PROVIDER.answers(422, "No such user");
      for (String name : List.of("ani", "budi", "citra")) {
        records().paidBy(name + "@example.com", UUID.randomUUID());
      }
      browser.shows("#provider[data-tone=plain]", "did not accept the latest emails");
      assertThat(browser.text("#flow")).isEmpty();
    }
    eventually().until(() -> browser.text("#sent").matches("[1-9].*"));
    assertThat(browser.all("#chart text.count")).hasSize(3);
    assertThat(browser.all("#chart text.time")).hasSizeGreaterThan(3);
    browser.assertAccessible("overview");
    browser.size(360, 1200);
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("overview-phone");
  }

  @Test
  void everyPageShowsADelayAndOnlyOperatorsGetItsCause() throws IOException {
    operator().post("/provider/pause", Map.of("reason", "<b>maintenance"));
    browser.size(360, 740);

    for (String page : List.of("/dead-letters/", "/templates/", "/#/overview")) {
      browser.open("http://localhost:" + port + page, "operator", "secret");
      browser.shows("#flow", "<b>maintenance");
    }
    browser.shows("#provider[data-tone=bad]", "Emails are delayed");
    assertThat(browser.text("#flow")).contains("kabar notifications status");
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("delay-phone");

    open("agent");
    browser.shows("#flow", "Emails are delayed (since ");
    assertThat(browser.text("#flow")).contains("Login codes").doesNotContain("maintenance");
  }

  @Test
  void supportIsToldWhoTheOverviewIsFor() {
    open("agent");

    browser.shows("#overview", "for operators and readers");
    assertThat(browser.isVisible("#chart, #balance")).isFalse();
  }

  @Test
  void rejectedPaymentIsShownBesideTheBalanceAndFoundByItsNumber() {
    ORDERS.rejected("<b>INV/404");
    open("operator");

    browser.shows("#rejected", "the payment of <b>INV/404");
    browser.click("#rejected a");

    browser.shows("#search-status", "Kabar rejected the shop’s request");
    browser.click("#matches summary");
    browser.shows("#matches", "totalAmount is required");
  }

  @Test
  void showsTheBalanceOfAChosenPeriod() {
    jdbc.sql(
            """
            insert into expected_event (event_id, order_id, occurred_at, type, status)
            select gen_random_uuid(), gen_random_uuid(), now() - interval '3 days', 'id.kabar.OrderPaid.v1', status
            from unnest(array['SENT', 'SENT', 'ERASED']) status
            """)
        .update();
    open("operator");
    browser.shows("[data-count=expected]", "0");

    browser.find("#period [name=from]").clear();
    browser.click("#period button");

    browser.shows("#balance", "Expected\n3\n= Sent\n2");
    assertThat(browser.text("[data-count=notSent]")).isEqualTo("1");
  }

  private void open(String user) {
    browser.open("http://localhost:" + port + "/#/overview", user, "secret");
  }
}
