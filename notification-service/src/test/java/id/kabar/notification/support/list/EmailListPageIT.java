package id.kabar.notification.support.list;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.WebElement;

/** The support page's list and search, in a browser. */
@Tag("slow")
class EmailListPageIT extends ServiceWithWebhooks {

  @RegisterExtension static final Browser browser = new Browser();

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
            window.respondLate = () => respond({ ok: true, json: async () => ({ matches: [], rejectedReports: [] }) }));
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

  private void open(String fragment) {
    browser.open("http://localhost:" + port + "/" + fragment, "agent", "secret");
    browser.find("#recent:not([aria-busy])");
  }
}
