package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the support page shows if a colleague's request overtakes its own. */
@Tag("slow")
class ColleaguesPageIT extends ServiceWithWebhooks {

  @RegisterExtension static final Browser browser = new Browser();

  private static final String UNCHANGED = "This request changed nothing. Other steps: ";

  private final UUID event = UUID.randomUUID();
  private final UUID order = ORDERS.paid();

  @BeforeEach
  void clearResends() {
    jdbc.sql("delete from resend").update();
  }

  @AfterEach
  void consoleShowsOnlyRejections() {
    assertThat(browser.errors()).allMatch(error -> error.matches(".* status of 4\\d\\d .*"));
  }

  @ParameterizedTest
  @CsvSource({
    "bounced, handled, handled, Marked as handled by operator, Handled",
    "bounced, handled, send-again, by operator, Sent again",
    "bounced, send-again, send-again, by operator, Sent again",
    "unknown, arrived, arrived, Confirmed as arrived by operator, Arrived",
    "unknown, arrived, send-again, by operator, ''",
    "unknown, send-again, send-again, by operator, ''"
  })
  void slowerActionChangesNothing(
      String outcome, String action, String faster, String step, String badge) {
    given(outcome);
    open("agent");
    begin(action);

    colleague(faster);
    browser.run("release()");

    browser.shows("#notice", step);
    assertThat(browser.text("#notice")).startsWith(UNCHANGED);
    assertThat(browser.isVisible("#act")).isFalse();
    browser.shows("#emails", step);
    assertThat(browser.text("#emails .badge")).containsIgnoringCase(badge);
    eventually().until(() -> !isInInbox());
  }

  @ParameterizedTest
  @CsvSource({"bounced, handled", "unknown, arrived"})
  void resendAfterAColleagueHasClosedTheEmailSaysBoth(String outcome, String faster) {
    given(outcome);
    open("agent");
    begin("send-again");

    colleague(faster);
    browser.run("release()");

    browser.shows("#notice.bad", "by operator");
    assertThat(browser.text("#notice")).startsWith("Kabar queued the email");
    browser.shows("#emails > :nth-child(2) .summary", "accepted");
  }

  @Test
  void slowerCorrectionToTheSameAddressNamesTheColleague() {
    given("bounced");
    open("agent");
    browser.click("#emails .correct-address");
    browser.find("#act-to").sendKeys("siti@neu.example");
    holdChanges();
    browser.click("#act-do");

    ORDERS.showsCorrection(order, "siti@neu.example", "operator");
    operator()
        .post(
            "/orders/" + order + "/corrections",
            Map.of("to", "siti@neu.example", "sendFailed", true));
    browser.run("release()");

    browser.shows("#notice.bad", "Address corrected by operator");
    browser.shows("#emails > :nth-child(2) .summary", "accepted");
  }

  /** The colleague acts after order-service has stored the correction, and before its resend. */
  @Test
  void correctionThatSendsNothingNamesTheColleagueWhoHandledTheEmail() {
    given("bounced");
    open("agent");
    browser.click("#emails .correct-address");
    browser.find("#act-to").sendKeys("siti@neu.example");
    holdChanges();
    browser.click("#act-do");

    ORDERS.showsCorrection(order, "siti@neu.example", "agent");
    colleague("handled");
    browser.run("release()");

    browser.shows("#notice", "The address was corrected");
    assertThat(browser.text("#notice"))
        .contains(
            "No email was sent again",
            "still not reached the customer: Receipt.",
            "Marked as handled by operator");
    assertThat(browser.isVisible("#notice.bad")).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"agent", "agent@toko.example"})
  void ownCorrectionIsNotTakenForAColleagues(String account) {
    given("bounced");
    open("agent");
    browser.click("#emails .correct-address");
    ORDERS.showsCorrection(order, "siti@neu.example", account);

    browser.find("#act-to").sendKeys("siti@neu.example\n");

    browser.shows("#notice", "The address was corrected");
    assertThat(browser.text("#notice")).doesNotContain("Other steps");
    assertThat(browser.isVisible("#notice.bad")).isFalse();
    browser.shows("#emails > :nth-child(2) .summary", "accepted");
  }

  @ParameterizedTest
  @CsvSource({"bounced, handled", "waiting, discard"})
  void colleagueWithTheSameAccountIsNoticed(String outcome, String action) {
    given(outcome);
    open("operator");
    begin(action);

    colleague(action);
    browser.run("release()");

    browser.shows("#notice", "by operator (your account)");
    assertThat(browser.text("#notice")).startsWith(UNCHANGED);
  }

  @Test
  void rejectedEmailThatAColleagueHasDeletedClosesTheDialog() throws IOException {
    ORDERS.directory().rejectedEmail("286", "ani@gmail");
    browser.open("http://localhost:" + port + "/#/?q=286", "agent", "secret");
    browser.click("#matches .handled");

    try (var _ = ORDERS.answersPostsTo("/rejected-reports/8/handled", 404)) {
      browser.click("#act-do");

      browser.shows("#notice", "This request changed nothing. The entry is no longer open.");
      assertThat(browser.isVisible("#act")).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"bounced, handled", "unknown, arrived"})
  void onlyOneOfSeveralRequestsReportsAChange(String outcome, String action) throws Exception {
    given(outcome);
    String path = "/orders/" + order + "/emails/" + event + "/" + action;

    assertThat(inParallel(3, () -> operator().post(path, Map.of()).path("unchanged").asString("")))
        .containsExactlyInAnyOrder("false", "true", "true");
  }

  private void given(String outcome) {
    switch (outcome) {
      case "bounced" -> {
        records().paid(event, order);
        awaitSent(event);
        report("g" + event, "bounced", messageOf(event));
        jdbc.sql("update dead_letter set detail = 'General' where event_id = ?")
            .param(event)
            .update();
      }
      case "unknown" -> {
        jdbc.sql(
                """
                insert into processed_event (event_id, order_id, state, attempts, unknown_since)
                values (?, ?, 'UNSENT', 1, now() - interval '25 hours')
                """)
            .params(event, order)
            .update();
        records().paid(event, order);
        awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN");
      }
      default -> {
        suspendSending();
        records().paid(event, order);
        eventually().until(this::isInInbox);
      }
    }
  }

  private boolean isInInbox() {
    return one(Boolean.class, "select exists (select from inbox where order_id = ?)", order);
  }

  private void open(String user) {
    browser.open("http://localhost:" + port + "/#/orders/" + order, user, "secret");
  }

  /** Confirms the action, whose request then waits. */
  private static void begin(String action) {
    browser.click("#emails ." + action);
    holdChanges();
    browser.run(
        """
        document.getElementById('act-warning').checked = true;
        document.getElementById('act-reason').value = 'called';
        """);
    browser.click("#act-do");
  }

  /** Delays the page's POST requests until it calls {@code release()}. */
  private static void holdChanges() {
    browser.run(
        """
        const send = fetch;
        const released = new Promise(resolve => window.release = resolve);
        window.fetch = async (url, options) => {
          if (options.method === 'POST') await released;
          return send(url, options);
        };
        """);
  }

  private void colleague(String action) {
    String path = "/orders/" + order + "/emails/" + event + "/" + action;
    switch (action) {
      case "discard" ->
          operator().post("/waiting-emails/" + event + "/discard", Map.of("reason", "x"));
      case "send-again" ->
          operator().post(path, Map.of("key", UUID.randomUUID(), "acceptDuplicate", true));
      default -> operator().post(path, Map.of());
    }
  }
}
