package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.store.GivenRefusals;
import id.kabar.testservers.Browser;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.WebElement;
import org.springframework.beans.factory.annotation.Autowired;

/** The overview for operators and readers, in a browser. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    except = {
      "showsTheStateOfSendingAndItsChart",
      "everyPageShowsADelayAndOnlyOperatorsGetItsCause",
      "failingTaskClaimsNoDelayAndAppearsBesideOne"
    },
    coveredBy = "FlowMonitorTest")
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

    browser.shows("#flow", "Kabar cannot tell");
    browser.shows("#warnings", "Reconciliation cannot run");
    assertThat(browser.text("#stage-outbox .count")).isEqualTo("Unknown");
    try (var _ = ORDERS.hasAnEmptyFeed()) {
      browser.shows("#provider[data-tone=good]", "Emails are being sent");
      browser.shows("#stage-outbox", "0\nwaiting");
      PROVIDER.answers(422, "No such user");
      for (String name : List.of("ani", "budi", "citra")) {
        records().paidBy(name + "@example.com", UUID.randomUUID());
      }
      browser.shows("#provider[data-tone=plain]", "did not accept the latest emails");
      assertThat(browser.text("#flow")).isEmpty();
    }
    eventually().until(() -> browser.text("#stage-provider .count").matches("[1-9].*"));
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

    for (String page : List.of("/dead-letters/", "/templates/")) {
      browser.open("http://localhost:" + port + page, "operator", "secret");
      browser.shows("#flow", "Sending is suspended");
    }
    assertThat(browser.text("#flow")).doesNotContain("Tell the operator");
    browser.click("#flow a");
    browser.shows("#causes", "<b>maintenance");
    browser.shows("#stage-inbox", "Held up here");
    assertThat(browser.text("#causes")).contains("kabar notifications resume --reason");
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("delay-phone");

    open("agent");
    browser.shows("#flow", "Emails are delayed (since ");
    assertThat(browser.text("#flow"))
        .contains("Login codes", "Tell the operator")
        .doesNotContain("suspended");
  }

  @Test
  void failingTaskClaimsNoDelayAndAppearsBesideOne() throws IOException {
    open("agent");
    givenFlow("{ state: 'UNKNOWN', onlyTasksFail: true, causes: [] }");

    browser.shows("#flow", "A background task fails");
    assertThat(browser.text("#flow")).contains("Tell the operator").doesNotContain("may", "expire");
    browser.assertAccessible("failing-task");

    open("operator");
    givenFlow(
        """
        { state: 'DELAYED', causes: [
          { code: 'EMAILS_LATE', problem: 'Emails wait too long', detail: 'Late emails: 4.', fix: '' },
          { code: 'TASK_FAILING', problem: 'A periodic task keeps failing', detail: 'Redrives.redrive', fix: '' }] }
        """);

    browser.shows("#causes", "Redrives.redrive");
    assertThat(browser.text("#causes")).contains("Late emails: 4.");
    assertThat(browser.text("#flow")).contains("Emails are delayed");
    assertThat(browser.text("#stages")).containsOnlyOnce("Held up here");
    browser.assertAccessible("delay-and-failing-task");
  }

  private void givenFlow(String flow) {
    browser.run(
        """
        const send = fetch;
        window.fetch = async (url, options) => url.endsWith('/flow') ? Response.json(%s) : send(url, options);
        """
            .formatted(flow));
  }

  @Test
  void stagesShowWhatWaitsWhateverItsAgeAndUnknownAfterAFailedRequest() {
    open("operator");
    browser.run(
        """
        const responses = {
          '/flow': { state: 'DELAYED', causes: [{ code: 'OUTBOX_LATE', problem: 'Late', detail: '', fix: '' }] },
          '/reconciliation': { state: 'FAILING', balance: { unpublished: 7, unread: 2 }, shopOutbox: { problem: 'denied', waiting: 0 } },
          '/provider': { waiting: 1, refused: 0, pending: { emails: 5, oldestMillis: 110000 } },
          '/emails/attention': { emails: 3 },
        };
        window.fetch = async url => Response.json(responses[url.slice(origin.length)] ?? null);
        """);

    browser.shows("#stage-outbox", "7\nwaiting\nHeld up here");
    browser.shows("#stage-inbox", "5\nwaiting, oldest 1 min");
    assertThat(browser.all("#stages .count"))
        .map(WebElement::getText)
        .containsExactly("Unknown", "7", "2", "5", "Unknown", "3");
    assertThat(browser.text("#stages")).containsOnlyOnce("Held up here");
  }

  @ParameterizedTest
  @CsvSource({
    "KAFKA_UNAVAILABLE, null, stage-kafka",
    "SENDING_SUSPENDED, \"OUTAGE\", stage-provider",
    "SENDING_SUSPENDED, null, ''", // resumed since the flow was checked
    "ORDER_SERVICE_UNAVAILABLE, null, ''"
  })
  void marksNoHealthyStage(String cause, String suspension, String marked) {
    open("operator");
    browser.run(
        """
        const responses = {
          '/flow': { state: 'DELAYED', causes: [{ code: '%s', problem: 'The cause', detail: '', fix: '' }] },
          '/provider': { reason: %s, refused: 0, pending: { emails: 4711 } },
        };
        window.fetch = async url => Response.json(responses[url.slice(origin.length)] ?? null);
        """
            .formatted(cause, suspension));

    browser.shows("#causes", "The cause");
    browser.shows("#stage-inbox", "711");
    assertThat(browser.all("#stages li"))
        .filteredOn(stage -> stage.getText().contains("Held up here"))
        .map(stage -> stage.getDomAttribute("id"))
        .containsExactlyElementsOf(marked.isEmpty() ? List.of() : List.of(marked));
  }

  @Test
  void marksASlowProviderInsteadOfTheInbox(@Autowired Routes routes) {
    PROVIDER.acceptsAfter(Duration.ofMillis(600));
    awaitSent(records().paid());
    open("operator");
    PROVIDER.accepts();
    PROVIDER.holdResponses();
    try {
      int backlog = pay(3 * routes.primary().limit()).size(); // more than can be claimed
      eventually().until(() -> one(Integer.class, "select count(*) from inbox") >= backlog);
      eventually().until(() -> PROVIDER.calls() > routes.primary().limit());

      jdbc.sql(
              """
              update inbox set since = now() - interval '5 min', due_at = now() - interval '5 min'
              where event_id = (select event_id from inbox order by since desc limit 1)
              """)
          .update();

      browser.shows("#causes", "Emails wait too long");
      assertThat(browser.text("#stage-provider")).contains("Delayed", "Held up here");
      assertThat(browser.text("#stages")).containsOnlyOnce("Held up here");
    } finally {
      PROVIDER.releaseResponses();
    }
    eventually().until(() -> one(Integer.class, "select count(*) from inbox") == 0);
  }

  @Test
  void countsTheOutboxBeforeAnOutageOfKafkaBecomesADelay() {
    open("operator");
    browser.run(
        """
        const responses = {
          '/flow': { state: 'FLOWING', causes: [] },
          '/reconciliation': { state: 'FAILING', balance: { unpublished: 7, unread: 0 }, shopOutbox: {} },
        };
        window.fetch = async url => Response.json(responses[url.slice(origin.length)] ?? null);
        """);

    browser.shows("#stage-outbox", "7\nwaiting");
  }

  @Test
  void lastTileIsNamedAfterTheListThatItCounts() {
    open("operator");
    assertThat(browser.find("#stage-dead a").getDomProperty("textContent"))
        .isEqualTo("Needs attention");

    browser.click("#stage-dead a");

    browser.shows(".tabs [aria-current=page]", "Needs attention");
  }

  @Test
  void overviewAndListLinkToTheRefusedEmailsWhileThereAreAny() throws IOException {
    paidOrder(event);
    awaitSent(event);
    UUID refused = GivenRefusals.markedNow(jdbc);
    open("operator");

    browser.shows("#overview .refused", "1 email was refused and is being retried");
    browser.click("#overview .refused a");
    browser.shows("#row-" + refused, "Waiting");
    assertThat(browser.all("#rows tr")).hasSize(1);
    browser.shows("#list .refused", "1 email was refused");
    browser.assertAccessible("refused");

    jdbc.sql("delete from inbox").update();
    eventually().until(() -> !browser.isVisible("#list .refused"));
  }

  @Test
  void supportIsToldWhoTheOverviewIsFor() {
    open("agent");

    browser.shows("#overview", "for operators and readers");
    assertThat(browser.isVisible("#chart, #balance")).isFalse();
  }

  @Test
  void rejectedPaymentIsAWarningAndIsFoundByItsNumber() {
    ORDERS.rejected("<b>INV/404");
    open("operator");

    browser.shows("#warnings", "Kabar rejected 1 report");
    browser.click("#warnings a");
    browser.click("#report-list a");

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
    browser.click("#reconciliation summary");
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
