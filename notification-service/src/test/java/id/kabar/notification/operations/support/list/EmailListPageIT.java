package id.kabar.notification.operations.support.list;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.testservers.Browser;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Rectangle;
import org.openqa.selenium.WebElement;
import tools.jackson.databind.JsonNode;

/** The support page's list and search, in a browser. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    except = {
      "newEmailAppearsWithoutTakingTheFocus",
      "filterAndEmailHaveUrlsThatSurviveReloadAndBack",
      "searchFollowsTypingAndIgnoresALateResponse"
    },
    coveredBy = "OrderPageIT")
class EmailListPageIT extends ServiceWithWebhooks {

  @RegisterExtension static final Browser browser = new Browser();

  /** The start of a generated key. */
  private static final String SITE = "7854276298f9";

  private final UUID event = UUID.randomUUID();

  @AfterEach
  void theConsoleShowsNoError() {
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void newEmailAppearsWithoutTakingTheFocus() throws IOException {
    awaitSent(records().paid());
    open("");
    browser.tabTo("#query");
    String announced = browser.find("#list-status").getDomProperty("textContent");

    UUID order = paidOrder(event);

    browser.shows("#row-" + event, "Sent");
    assertThat(browser.text("#rows tr")).contains("Receipt", "INV/" + order, "s***@");
    assertThat(browser.is("document.activeElement.id === 'query'")).isTrue();
    assertThat(browser.find("#list-status").getDomProperty("textContent")).isEqualTo(announced);
    browser.assertAccessible("list");
    browser.size(360, 740);
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("list-phone");
  }

  @Test
  void orderWithoutANumberIsNamedByTheEndOfItsId() {
    records().paid(event, UUID.fromString("01a2d711-7a3e-7c11-8a52-3f1d2b6c9e02"));
    awaitSent(event);
    open("");

    assertThat(browser.find("#row-" + event + " a").getText()).isEqualTo("No number (…2b6c9e02)");
  }

  @Test
  void rowClaimsNothingAboutItsNumberWhileOrderServiceIsDown() {
    paidOrder(event);
    awaitSent(event);
    ORDERS.directory().fails();
    try {
      open("");

      assertThat(browser.text("#row-" + event + " a")).startsWith("Number unavailable (…");
    } finally {
      ORDERS.directory().reset();
    }
    browser.shows("#row-" + event + " a", "INV/");
  }

  @Test
  void phoneShowsTheFirstEmailBelowTheBanner() {
    awaitSent(records().paid());
    post("/provider/pause", "{\"reason\":\"maintenance\"}").expect(200);
    browser.size(360, 740);
    open("");

    browser.shows("#flow", "Emails are delayed");

    Rectangle row = browser.find("#rows tr").getRect();
    assertThat(row.y + row.height).isLessThan(640);
  }

  @Test
  void rowsStayInPlaceWhileTheListIsInUse() throws IOException {
    paidOrder(event);
    awaitSent(event);
    open("");
    browser.tabTo("#row-" + event + " a");
    WebElement row = browser.find("#row-" + event);
    int top = row.getLocation().getY();

    UUID newer = records().paid();
    report("d" + event, "delivered", messageOf(event));

    browser.shows("#show-new", "Show 1 new email");
    browser.shows("#row-" + event, "Delivered");
    assertThat(row.getLocation().getY()).isEqualTo(top);
    assertThat(browser.is("document.activeElement.matches('#rows a')")).isTrue();
    browser.assertAccessible("list-new");
    browser.click("#show-new");
    browser.find("#row-" + newer + ":first-child");
  }

  @Test
  void pollThatOvertakesTheUsersRequestShowsTheList() {
    paidOrder(event);
    awaitSent(event);
    open("");
    browser.tabTo("#row-" + event + " a");
    UUID newer = records().paid();
    browser.shows("#show-new", "Show 1 new email");

    browser.run(
        "import('/support/recent.js').then(list => void list.loadRecent(() => new Promise(() => {}), false))");

    browser.find("#row-" + newer + ":first-child");
  }

  @Test
  void hiddenTabSendsNoRequests() {
    open("");

    browser.run(
        """
        Object.defineProperty(document, 'hidden', { get: () => window.polled = true });
        window.fetch = () => window.requested = true;
        """);

    eventually().until(() -> browser.is("window.polled"));
    assertThat(browser.is("window.requested")).isFalse();
  }

  @Test
  void filterAndEmailHaveUrlsThatSurviveReloadAndBack() throws IOException {
    ORDERS.rejected("<b>INV/404");
    UUID order = paidOrder(event);
    awaitSent(event);
    report("b" + event, "bounced", messageOf(event));
    UUID fine = records().paid();
    awaitSent(fine);
    open("");

    browser.click("#tab-attention");
    browser.shows("#report-list", "<b>INV/404");
    browser.shows(
        "#tab-attention", "(" + (get("/emails/attention").get("emails").asInt() + 1) + ")");
    assertThat(browser.isVisible("#row-" + fine)).isFalse();
    browser.assertAccessible("attention");
    browser.click("#filter-kind [value=receipt]");
    browser.click("#filter-period [value=hour]");
    browser.click("#filter-state [value=BOUNCED]");
    assertThat(browser.url()).endsWith("#/?state=BOUNCED&kind=receipt&period=hour&attention=1");
    browser.open(browser.url());
    browser.click("#row-" + event + " a");
    browser.shows("#order-title", "INV/" + order);
    assertThat(browser.url()).endsWith("#/orders/" + order + "/emails/" + event);

    browser.run("history.back()");

    browser.shows("#row-" + event, "Receipt");
    assertThat(browser.text("#filter-period :checked")).isEqualTo("Last hour");
    assertThat(browser.is("document.activeElement.matches('#rows a')")).isTrue();
  }

  @Test
  void olderEmailsAreOnTheNextPage() {
    paidOrder(event);
    awaitSent(event);
    List<UUID> newer = pay(50);
    eventually().until(() -> newer.stream().allMatch(each -> stateOf(each).equals("SENT")));
    open("");
    assertThat(browser.all("#rows tr")).hasSize(50);

    browser.click("#older");

    browser.find("#row-" + event + ":first-child");
    browser.click("#newest");
    browser.find("#row-" + newer.getFirst());
  }

  @Test
  void emptyAndInvalidFiltersSayWhatHappenedAndCanBeCleared() throws IOException {
    awaitSent(records().paid());
    open("#/?kind=pickup&state=ERASED");
    browser.shows("#empty", "No email matches these filters.");
    browser.assertAccessible("list-empty");

    open("#/?state=MISTYPED");
    browser.shows("#empty", "The emails could not be loaded: state: must be one of");
    browser.click("#clear-filters");

    browser.shows("#rows", "Receipt");
    assertThat(browser.errors()).isNotEmpty().allMatch(error -> error.contains("400"));
  }

  @Test
  void searchFollowsTypingAndIgnoresALateResponse() throws IOException {
    UUID order = paidOrder(event);
    open("");
    browser.run(
        """
        const send = window.fetch;
        window.fetch = (url, options) => !url.endsWith('q=nothing') ? send(url, options) : new Promise(respond =>
            window.respondLate = () => respond({ ok: true, json: async () => ({ matches: [], rejectedReports: [], otherDomains: [] }) }));
        """);
    browser.find("#query").sendKeys("#");
    browser.shows("#search-status", "Type the order number");
    browser.find("#query").clear();
    browser.find("#query").sendKeys("nothing");
    eventually().until(() -> browser.is("'respondLate' in window"));

    browser.find("#query").clear();
    browser.find("#query").sendKeys("INV/" + order);
    browser.shows("#matches", "Order INV/" + order);
    browser.run("respondLate()");

    assertThat(browser.text("#search-status")).isEqualTo("1 result");
    assertThat(browser.url()).endsWith("#/?q=INV%2F" + order);
    browser.assertAccessible("search");
  }

  @Test
  void searchedAddressSurvivesAReloadButIsInNoUrl() {
    paidOrder(event);
    browser.size(360, 740);
    open("");
    browser.find("#query").sendKeys(OrderPaidRecords.ADDRESS);
    browser.shows("#matches", "Order INV/");

    browser.run("document.querySelector('#matches').remove(); location.reload()");

    browser.shows("#matches", "Order INV/");
    assertThat(browser.url()).endsWith("/#/");
    assertThat(browser.fitsTheWidth()).isTrue();
  }

  @Test
  void foundOrderShowsItsFailedEmailInsteadOfALaterOne() {
    UUID order = paidOrder(event);
    awaitSent(event);
    jdbc.sql(
            """
            insert into processed_event (event_id, order_id, type, state, attempts, sent_at, provider_message_id)
            values (gen_random_uuid(), ?, 'id.kabar.OrderShipped.v1', 'SENT', 1, now(), 'shipped')
            """)
        .param(order)
        .update();
    open("");
    browser.find("#query").sendKeys("INV/" + order);
    browser.shows("#matches", "Shipment\nSent");

    report("b" + event, "bounced", messageOf(event));
    awaitDeadLetter(event, "OPEN BOUNCED");
    browser.open(browser.url());

    browser.shows("#matches .attention", "Receipt\nAddress does not exist");
    assertThat(browser.text("#search-status")).startsWith("1 result, 1 needing attention");
  }

  @Test
  void searchResultsUpdateWithoutTakingTheFocusOrExtendingTheSession() {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("");
    browser.find("#query").sendKeys("INV/" + order);
    browser.shows("#matches", "Receipt\nSent");
    browser.tabTo("#matches a");
    browser.run(
        """
        const send = window.fetch;
        window.fetch = (url, options) => {
          window.extended ||= !options.headers['X-Kabar-Background'];
          return send(url, options);
        };
        """);

    report("d" + event, "delivered", messageOf(event));

    browser.shows("#matches", "Receipt\nDelivered");
    assertThat(browser.is("document.activeElement.matches('#matches a')")).isTrue();
    assertThat(browser.is("window.extended")).isFalse();
  }

  @Test
  void updateOfTheSearchKeepsARevealedAddress() {
    ORDERS.directory().rejectedEmail("285", "ani@gmail");
    open("");
    browser.find("#query").sendKeys("285");
    browser.click("#matches .show-address");
    browser.shows("#matches", "To <b>ani@gmail");

    sentMessage("285", "wc-new_order", "New order #285");

    browser.shows("#matches", "New order #285");
    assertThat(browser.text("#matches")).contains("To <b>ani@gmail");
  }

  @ParameterizedTest
  @CsvSource({"1, No email recorded", "400, No longer recorded"})
  void foundOrderWithoutEmailsSaysWhetherTheyMayBePruned(int days, String words) {
    UUID order = ORDERS.paid();
    ORDERS.directory().placed(order, Instant.now().minus(Duration.ofDays(days)));
    open("");

    browser.find("#query").sendKeys("INV/" + order);

    browser.shows("#matches", "Order INV/" + order);
    assertThat(browser.text("#matches")).contains(words);
  }

  @Test
  void searchForAReferenceShowsWhichMessageNeedsAPerson() throws IOException {
    String subject = "Your <b>Toko Kopi</b> order has been received!";
    sentMessage("282", "wc-new_order", "[Toko Kopi]: You've got a new order: #282");
    sentMessage("282", "wc-customer_completed_order", "Your order from Toko Kopi is on its way!");
    UUID bounced = sentMessage("282", "wc-customer_processing_order", subject);
    report("b" + bounced, "bounced", messageOf(bounced));
    open("");
    browser.shows("#row-" + bounced + ".attention", subject);
    browser.assertAccessible("messages");
    browser.size(360, 740);

    browser.find("#query").sendKeys("282");

    browser.shows("#search-status", "3 results, 1 needing attention");
    assertThat(browser.text("#matches .attention"))
        .contains(subject, "w***@pelanggan.example", "Address does not exist");
    assertThat(browser.text("#matches")).doesNotContain(SITE);
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("messages-phone");

    browser.click("#matches .attention a");

    browser.shows("#order-title", subject);
    assertThat(browser.text("#emails"))
        .contains("Customer processing order", "Correct the address")
        .doesNotContain(SITE);
    browser.click("#emails summary");
    browser.shows("#emails", SITE);
    assertThat(browser.all("#order summary")).hasSize(1);
    browser.click("#emails .correct-address");
    browser.shows("#act-title", "Correct the address");
    browser.click("#act-cancel");
    browser.click("#order-related");
    browser.shows("#search-status", "3 results");
  }

  @Test
  void bouncedPrivateMessageSaysWhatToDoAndCanBeSentAgain() throws IOException {
    jdbc.sql("delete from resend").update();
    UUID bounced = sentMessage(null, "message", "Your code");
    report("b" + bounced, "bounced", messageOf(bounced));
    browser.size(360, 740);
    open("");
    browser.shows("#row-" + bounced + ".attention", "Private message");

    browser.find("#query").sendKeys("message@pelanggan.example");
    browser.shows("#matches .attention", "Private message");
    browser.click("#matches .attention a");

    browser.shows("#emails .summary", "correct a wrong one in the shop");
    browser.assertAccessible("private-phone");
    browser.click("#emails .handled:not(.main)");
    browser.shows("#act-text", "no later correction");
    browser.click("#act-cancel");
    browser.click("#emails .send-again:not(.main)");
    browser.click("#act-do");
    browser.shows("#emails", "Sent again to the same address");
    browser.shows("#emails > :last-child .summary", "accepted");
  }

  @Test
  void emailToStaffDoesNotHideTheRejectedOneToTheCustomer() throws IOException {
    sentMessage("283", "wc-new_order", "New order #283");
    ORDERS.directory().rejectedEmail("283", "ani@gmail");
    browser.size(360, 740);

    browser.open("http://localhost:" + port + "/#283", "agent", "secret");

    browser.shows("#matches .attention", "Customer invoice · 283");
    browser.shows("#matches .attention", "Correct the address in the shop");
    assertThat(browser.isVisible("#matches .main")).isFalse();
    browser.click("#matches .show-address");
    browser.shows("#matches .attention", "To <b>ani@gmail");
    browser.assertAccessible("rejected-phone");

    browser.click("#matches .handled");
    browser.shows("#act-text", "deletes the email");
    browser.click("#act-do");

    browser.shows("#notice", "The email was deleted.");
    assertThat(ORDERS.postsTo("/rejected-reports/8/handled"))
        .containsExactly("{\"requestedBy\":\"agent\"}");
    assertThat(one(String.class, "select operator from dead_letter_audit where action = 'DISMISS'"))
        .isEqualTo("agent");
  }

  @Test
  void dayOfTheChartListsItsEmails() throws IOException {
    UUID today = records().paid();
    paidOrder(event);
    awaitSent(today);
    awaitSent(event);
    jdbc.sql(
            "update processed_event set received_at = now() - interval '480 hours' where event_id = ?")
        .param(event)
        .update();
    String day =
        one(
            String.class,
            "select to_char(received_at at time zone 'UTC', 'YYYY-MM-DD') from processed_event where event_id = ?",
            event);
    open("");

    browser.click("#days [value^='" + day + "']");
    browser.open(browser.url());

    browser.find("#days :checked");
    browser.shows("#row-" + event, "Sent");
    assertThat(browser.isVisible("#row-" + today)).isFalse();
    assertThat(browser.text("#days-total")).startsWith(browser.text("#filter-period :checked"));
    browser.assertAccessible("day");
  }

  @ParameterizedTest
  @CsvSource({"week, 7", "month, 30"})
  void periodOfDaysListsTheDaysThatTheChartCounts(String period, int days) {
    UUID first = records().paid();
    UUID before = records().paid();
    awaitSent(first);
    awaitSent(before);
    String since = get("/emails/daily").at("/days/" + (30 - days) + "/since").asString();
    String move =
        "update processed_event set received_at = cast(? as timestamptz) - cast(? as interval), type = ? where event_id = ?";
    String type = "id.kabar.OrderRefunded.v1"; // keeps both on the first page
    jdbc.sql(move).params(since, "0", type, first).update();
    jdbc.sql(move).params(since, "1 ms", type, before).update();

    open("#/?kind=refund&period=" + period);

    browser.shows("#row-" + first, "Sent");
    browser.shows("#days-total", "Last " + days + " days");
    assertThat(browser.isVisible("#row-" + before)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"kind=receipt, true", "period=day, true", "period=week, false"})
  void chartSaysWhenItCountsMoreThanTheList(String filter, boolean says) {
    open("#/?" + filter);

    browser.shows("#days-total", " sent");

    assertThat(browser.text("#daily summary").contains("counts all emails of these days"))
        .isEqualTo(says);
  }

  @Test
  void filterOffersOnlyTheKindsThatAreStored() {
    awaitSent(records().paid());
    for (String table : List.of("inbox", "processed_event")) {
      jdbc.sql("delete from " + table + " where type like '%TrackingAdded%'").update();
    }
    JsonNode page = get("/emails");

    open("");

    assertThat(page.get("storedKinds").toString()).contains("receipt");
    assertThat(browser.all("#filter-kind option:not([value=''])"))
        .hasSize(page.get("storedKinds").size())
        .hasSizeLessThan(page.get("kinds").size());
  }

  @Test
  void otherDomainIsMarkedAndNotOpenedByEnter() throws IOException {
    var mistyped = GivenRequestedEmail.message(null, "Welcome");
    mistyped.event.put("customerEmail", "rina@gmial.com");
    ORDERS.requested(mistyped);
    open("");

    browser.find("#query").sendKeys("rina@gmail.com\n");

    browser.shows("#matches", "r***@gmial.com · possibly another person’s");
    browser.assertAccessible("other-domains");
    assertThat(browser.url()).endsWith("/#/");
  }

  @Test
  void rejectedRequestIsNamedBeforeTheOtherDomains() {
    var namesake = GivenRequestedEmail.message(null, "Welcome");
    namesake.event.put("customerEmail", "wati@gmial.com");
    ORDERS.requested(namesake);
    ORDERS.directory().rejectedEmail("284", "wati@gmail.com");
    open("");

    browser.find("#query").sendKeys("wati@gmail.com\n");

    browser.shows("#matches", "possibly another person’s");
    assertThat(browser.find("#search-status").getText())
        .startsWith("Kabar rejected the shop’s request")
        .contains("at another domain");
  }

  @Test
  void searchForTheStartOfAnAddressSaysThatRejectedRequestsNeedAllOfIt() {
    open("");

    browser.find("#query").sendKeys("nobod");

    browser.shows("#search-status", "Nothing matches");
    assertThat(browser.text("#search-status"))
        .contains("rejected is found only by its whole address");
  }

  @ParameterizedTest
  @ValueSource(strings = {"more", "moreOtherDomains", "moreRejectedReports"})
  void searchSaysThatAnyOfItsListsIsCutOff(String field) {
    UUID order = ORDERS.paid();
    open("");
    browser.run(
        """
        const send = fetch;
        window.fetch = async (url, options) => Response.json({ ...await (await send(url, options)).json(), %s: true });
        """
            .formatted(field));

    browser.find("#query").sendKeys("INV/" + order);

    browser.shows("#matches", "Order INV/" + order);
    assertThat(browser.text("#search-status")).contains("Type more to narrow the search.");
  }

  @Test
  void invalidSearchIsNotRepeated() {
    browser.open("http://localhost:" + port + "/#/?q=" + "a".repeat(301), "agent", "secret");
    browser.shows("#search-status", "at most 300 characters");

    String requests =
        "performance.getEntriesByType('resource').filter(it => it.name.endsWith('/flow'))";
    eventually().until(() -> browser.is(requests + ".length > 1"));

    assertThat(browser.errors()).singleElement().asString().contains("400");
    assertThat(browser.isVisible("#notice")).isFalse();
    assertThat(browser.text("#search-status")).contains("at most 300 characters");
  }

  @Test
  void onlyAnOperatorSeesOrderServicesReasonForARejection() {
    ORDERS.rejected("INV/405");
    open("#/?attention=1");
    browser.shows("#report-list", "INV/405");
    assertThat(browser.isVisible("#report-list details")).isFalse();

    browser.run("document.body.dataset.role = 'OPERATOR'");

    assertThat(browser.isVisible("#report-list details")).isTrue();
  }

  @Test
  void onlyAnOperatorLearnsOfTheSettingForPrivateSubjects() {
    UUID message = sentMessage(null, "message", "Your code");
    open("");
    browser.click("#row-" + message + " a");
    browser.shows("#order-title", "Private message");
    assertThat(browser.isVisible("#subjects-hint")).isFalse();

    browser.run("document.body.dataset.role = 'OPERATOR'");

    browser.shows("#subjects-hint", "orders.emails.show-private-subjects");
  }

  private UUID sentMessage(String reference, String kind, String subject) {
    var message = GivenRequestedEmail.message(reference, "Thank you");
    message.event.put("kind", kind).put("key", SITE + "/" + message.id);
    message.event.put("customerEmail", kind + "@pelanggan.example");
    message.message.put("subject", subject);
    ORDERS.requested(message);
    message.publishTo(records());
    awaitSent(message.eventId);
    return message.eventId;
  }

  private void open(String fragment) {
    browser.open("http://localhost:" + port + "/" + fragment, "agent", "secret");
    browser.find("#recent:not([aria-busy])");
  }
}
