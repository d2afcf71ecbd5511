package id.kabar.notification.operations.support;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.notification.orderservice.attachment.GivenFiles;
import id.kabar.testservers.Browser;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** An order and its emails on the support page, in a browser. */
@Tag("slow")
class OrderPageIT extends ServiceWithWebhooks {

  @RegisterExtension static final Browser browser = new Browser();

  private final UUID event = UUID.randomUUID();

  @AfterEach
  void theConsoleShowsNoError() {
    assertThat(browser.errors()).isEmpty();
  }

  @BeforeEach
  void clearResends() {
    jdbc.sql("delete from resend").update();
  }

  @Test
  void bouncedEmailIsFoundAndSentToACorrectedAddressByKeyboard() throws IOException {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    open("", "agent");

    browser.tabTo("#query");
    browser.press(order.toString(), Keys.ENTER);
    browser.shows("#emails .main", "Correct the address");
    assertThat(browser.text("#order").toLowerCase(Locale.ROOT))
        .doesNotContain("kafka", "dead letter", "replay", "resend", event.toString());
    browser.assertAccessible("order-bounced");

    browser.tabTo("#emails .correct-address");
    browser.press(Keys.ENTER);
    assertThat(browser.text("#act-text")).contains("bounced, were rejected or were withheld");
    ORDERS.showsCorrection(order, "siti@neu.example");
    browser.tabTo("#act-to");
    browser.press("siti@neu.example");
    browser.tabTo("#act-reason");
    browser.press("mistyped", Keys.ENTER);

    browser.shows("#email-" + event + " .badge", "Sent again");
    browser.shows("#emails > :last-child .summary", "accepted");
    assertThat(browser.is("document.activeElement.id === 'title-%s'".formatted(event))).isTrue();
    assertThat(browser.isVisible("#emails .main")).isFalse();
    browser.click("#email-" + event + " .successor");
    eventually().until(() -> browser.is("document.activeElement.innerText.includes('sent again')"));
    assertThat(deadLetterOf(event)).isEqualTo("RESOLVED BOUNCED");
    assertThat(ORDERS.correctionsOf(order)).singleElement().asString().contains("siti@neu.example");
  }

  @Test
  void dialogReturnsTheFocusAlthoughTheOrderChangedMeanwhile() {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("#/orders/" + order, "agent");
    browser.click("#emails .preview");
    browser.find("#preview[open]");

    report("g" + event, "bounced", messageOf(event));
    browser.run("performance.clearResourceTimings()");
    String polls = "performance.getEntriesByName(origin + '/orders/" + order + "')";
    eventually().until(() -> browser.is(polls + ".length > 1"));
    browser.click("#preview-close");

    browser.shows("#emails .badge", "Address does not exist");
    assertThat(browser.is("document.activeElement.matches('#emails .preview')")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"state\": \"FLO", "{}"})
  void pollingSurvivesAnUnusableResponse(String body) {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("#/orders/" + order, "agent");
    browser.shows("#emails .badge", "Sent");

    browser.run(
        """
        window.send = fetch;
        window.fetch = async url => (window.flowPolled ||= url.endsWith('/flow'), new Response('%s'));
        """
            .formatted(body));
    browser.shows("#notice", "may be out of date");
    eventually().until(() -> browser.is("window.flowPolled"));
    browser.shows("#flow", "Kabar cannot tell");
    report("g" + event, "bounced", messageOf(event));
    operator().post("/provider/pause", Map.of("reason", "maintenance"));
    browser.run("window.fetch = send");

    browser.shows("#flow", "Emails are delayed");
    browser.shows("#emails .badge", "Address does not exist");
  }

  @Test
  void handledEmailIsNotCalledDiscarded() {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    open("#/orders/" + order, "agent");

    browser.click("#emails .handled");
    browser.click("#act-do");

    browser.shows("#emails .badge", "Handled");
    assertThat(browser.text("#emails")).doesNotContain("Discarded");
    assertThat(get("/orders/" + order).at("/emails/0/label").asString()).isEqualTo("Discarded");
    browser.click("#back");
    browser.shows("#row-" + event, "Handled");
  }

  @Test
  void handledEmailIsSentAgainOnlyToAnEnteredAddressAndKeepsItsHistory() {
    UUID order = orderWithBouncedReceipt();
    operator().post("/orders/" + order + "/emails/" + event + "/handled", Map.of());
    open("#/orders/" + order, "agent");

    browser.click("#emails .send-again");
    assertThat(browser.is("document.querySelector('#act-to').required")).isTrue();
    browser.find("#act-to").sendKeys("siti@neu.example", Keys.ENTER);

    browser.shows("#emails > :nth-child(2) .summary", "accepted");
    assertThat(browser.text("#email-" + event + " .badge")).isEqualTo("Sent again");
    assertThat(browser.text("#email-" + event))
        .contains("Marked as handled by operator")
        .doesNotContain("Discarded");
    assertThat(ORDERS.correctionsOf(order)).isEmpty();
  }

  /** The two addresses have the same masked form. */
  @Test
  void secondOfTwoAgentsReadsThatTheEmailWentToTheFirstOnesAddress() {
    UUID order = orderWithBouncedReceipt();
    open("#/orders/" + order, "agent");
    browser.click("#emails .correct-address");
    ORDERS.showsCorrection(order, "siti@neu.example", "operator");
    operator()
        .post(
            "/orders/" + order + "/corrections",
            Map.of("to", "siti@neu.example", "sendFailed", true));
    awaitSent(one(UUID.class, "select event_id from resend"));
    ORDERS.showsCorrection(order, "sity@neu.example", "agent");

    browser.find("#act-to").sendKeys("sity@neu.example", Keys.ENTER);

    browser.shows("#notice.bad", "corrected to sity@neu.example");
    assertThat(browser.text("#notice"))
        .contains("may already have reached the old address", "Sent again", "by operator")
        .doesNotContain("queued");
    assertThat(one(Integer.class, "select count(*) from resend")).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "user unknown, correct-address, sity@neu.example, but another change replaced it",
    "mailbox full, send-again, '', to the customer’s address"
  })
  void noticeWarnsOfACorrectionThatHasOvertakenTheRequest(
      String reply, String action, String typed, String notice) {
    PROVIDER.answers(422, reply);
    UUID order = paidOrder(event);
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.reset();
    open("#/orders/" + order, "agent");
    browser.click("#emails ." + action);
    ORDERS.showsCorrection(order, "joko@neu.example");

    browser.find("#act-to").sendKeys(typed, Keys.ENTER);

    browser.shows("#notice", notice);
    assertThat(browser.text("#notice.bad"))
        .contains("Address corrected by the shop")
        .doesNotContain("***");
    browser.shows("#emails > :nth-child(2) .summary", "accepted");
  }

  @Test
  void arrivalIsNotClaimedForAnEmailThatAColleagueHasSentMeanwhile() {
    UUID order = orderWithUnknownOutcome();
    open("#/orders/" + order, "agent");
    browser.click("#emails .arrived");
    operator()
        .post(
            "/orders/" + order + "/emails/" + event + "/send-again",
            Map.of("key", UUID.randomUUID(), "acceptDuplicate", true));
    awaitSent(event);

    browser.click("#act-do");

    browser.shows("#notice", "This request changed nothing. Other steps: Sent again by operator.");
  }

  @Test
  void retypingTheAddressThatFailedSendsNothing() {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    open("#/orders/" + order, "agent");

    browser.click("#emails .correct-address");
    browser.find("#act-to").sendKeys("no address", Keys.ENTER);
    browser.shows("#act-problem", "The text must be one address");
    browser.find("#act-to").clear();
    browser.find("#act-to").sendKeys(OrderPaidRecords.ADDRESS, Keys.ENTER);

    browser.shows("#act-problem", "already has this address");
    assertThat(browser.errors()).singleElement().asString().contains("400");
    assertThat(deadLetterOf(event)).isEqualTo("OPEN BOUNCED");
  }

  @ParameterizedTest
  @CsvSource({"user unknown, correct-address", "mailbox full, send-again"})
  void fixingAOneOffAddressLeavesTheCustomersAddress(String failure, String action) {
    UUID order = paidOrder(event);
    awaitSent(event);
    UUID resend = bouncedResendToTheOffice(order);
    jdbc.sql("update dead_letter set detail = ? where event_id = ?")
        .params(failure, resend)
        .update();
    jdbc.sql("update resend set at = at - interval '2 minutes'").update();
    open("#/orders/" + order, "agent");

    browser.click("#emails .main." + action);
    assertThat(browser.text("#act-text")).contains("this email only");
    browser.find("#act-to").sendKeys("kantor@firma.example", Keys.ENTER);

    browser.shows("#emails > :nth-child(3)", "k***@firma.example");
    assertThat(ORDERS.correctionsOf(order)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "send-again, to be sent again to siti@neu.example",
    "correct-address, corrected to siti@neu.example. Kabar queued 1 email to be sent again"
  })
  void dialogKeepsItsAddressAfterALostResponse(String action, String notice) throws IOException {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    jdbc.sql("update dead_letter set detail = 'General' where event_id = ?").param(event).update();
    open("#/orders/" + order, "agent");
    browser.run(
        """
        const send = fetch;
        window.fetch = async (url, options) => {
          const response = await send(url, options);
          if (options.method !== 'POST') return response;
          window.fetch = send;
          throw new TypeError('Failed to fetch');
        };
        """);
    browser.click("#emails ." + action);
    if (action.equals("correct-address")) {
      ORDERS.showsCorrection(order, "siti@neu.example", "agent");
    }
    browser.find("#act-to").sendKeys("siti@neu.example", Keys.ENTER);
    browser.find("#act-problem:not([hidden])");

    browser.find("#act-to").sendKeys(".com");

    assertThat(browser.find("#act-to").getDomProperty("value")).isEqualTo("siti@neu.example");
    assertThat(browser.text("#act-problem")).contains("address is locked");
    browser.assertAccessible("locked-address");
    browser.click("#act-do");
    browser.shows("#notice", notice);
    assertThat(one(Integer.class, "select count(*) from resend")).isOne();
    browser.click("#order-correct");
    assertThat(browser.find("#act-to").getDomProperty("readOnly")).isEqualTo("false");
  }

  @Test
  void lateResponseLeavesTheNextDialogsAddressLocked() {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("", "agent");
    browser.run("location.hash = '#/orders/" + order + "'");
    browser.run(
        """
        const send = fetch;
        window.held = [];
        window.fetch = async (url, options) => {
          if (options.method === 'POST') await new Promise(release => held.push(release));
          return send(url, options);
        };
        """);
    browser.click("#emails .send-again");
    browser.find("#act-to").sendKeys("no address", Keys.ENTER);
    browser.run("history.back()");
    eventually().until(() -> !browser.isVisible("#act"));
    browser.run("history.forward()");
    browser.click("#emails .send-again");
    browser.find("#act-to").sendKeys("siti@neu.example", Keys.ENTER);

    browser.run("held[0]()");

    browser.shows("#notice", "The text");
    assertThat(browser.errors()).singleElement().asString().contains("400");
    assertThat(browser.find("#act-to").getDomProperty("readOnly")).isEqualTo("true");
  }

  @ParameterizedTest
  @CsvSource({
    "delivered, Sent to the old address, false",
    "bounced, Failed at the old address, true"
  })
  void emailIsNotPairedWithALaterAddress(String outcome, String badge, boolean highlighted) {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, outcome, messageOf(event));
    ORDERS.showsCorrection(order, "joko@neu.example");
    ORDERS.directory().corrected(order, "joko@neu.example", Instant.now());

    open("#/orders/" + order, "agent");
    browser.find("#emails .send-again");
    assertThat(browser.text("#emails .badge")).isEqualTo(badge);
    assertThat(browser.isVisible("#emails .main")).isEqualTo(highlighted);

    browser.click("#back");
    browser.shows("#row-" + event, badge);
    browser.find("#query").sendKeys("INV/" + order);
    browser.shows("#matches", badge);
    assertThat(browser.text("#matches")).contains("s***@pelanggan").doesNotContain("neu.example");
  }

  @Test
  void oneOffResendIsFoundWithItsOwnAddressAndOffersTheCustomers() {
    UUID order = paidOrder(event);
    awaitSent(event);
    UUID resend = bouncedResendToTheOffice(order);
    jdbc.sql("update resend set at = at - interval '2 minutes'").update();
    open("#/?q=INV%2F" + order, "agent");

    browser.shows("#matches", "Address does not exist");
    assertThat(browser.text("#matches")).contains("k***@kerja.example").doesNotContain("pelanggan");

    browser.click("#matches a");
    browser.click("#email-" + resend + " .send-to-customer:not(.main)");
    assertThat(browser.text("#act-text")).contains("s***@pelanggan.example");
    assertThat(browser.isVisible("#act-to")).isFalse();
    browser.click("#act-do");

    browser.shows("#notice", "sent again to the customer’s address");
    browser.shows("#emails > :nth-child(3) .summary", "accepted");
  }

  @Test
  void prunedEmailThatMayHaveArrivedIsSentAgainAfterTheWarning() {
    UUID order = orderWithUnknownOutcome();
    jdbc.sql("delete from dead_letter where event_id = ?").param(event).update();
    open("#/orders/" + order, "agent");
    browser.shows("#emails .badge", "No longer recorded");

    browser.click("#emails .send-again");
    assertThat(browser.text("#act")).contains("may get it twice");
    browser.click("#act-warning");
    browser.click("#act-do");

    browser.shows("#emails > :last-child .summary", "accepted");
  }

  @Test
  void erasureRemovesARevealedAddress() {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("#/orders/" + order, "agent");
    browser.click("#order-full");
    browser.shows("#order-summary", OrderPaidRecords.ADDRESS);

    ORDERS.showsErasure(order);

    eventually().until(() -> !browser.text("#order").contains(OrderPaidRecords.ADDRESS));
    assertThat(browser.isVisible("#order-correct, #order-full, #emails .preview")).isFalse();
  }

  @Test
  void expiredOrderShowsTheDateAndOffersOnlyACorrection() {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("#/orders/" + order, "agent");
    browser.click("#order-full");
    browser.shows("#order-summary", OrderPaidRecords.ADDRESS);

    ORDERS.showsExpiry(order, Instant.parse("2026-12-15T12:00:00Z"));

    browser.shows("#order-summary", "The customer’s data expired on Dec 15, 2026");
    browser.shows("#emails .summary", "The customer’s data expired on Dec 15, 2026");
    assertThat(browser.text("#order")).doesNotContain("@", "erased");
    assertThat(browser.isVisible("#order-full, #emails button")).isFalse();

    browser.click("#order-correct");
    assertThat(browser.text("#act-text"))
        .contains("Earlier emails are not sent again")
        .doesNotContain("erasure");
    ORDERS.showsCorrectionAfterExpiry(order, "siti@neu.example");
    browser.tabTo("#act-to");
    browser.press("siti@neu.example", Keys.ENTER);

    browser.shows("#notice", "The address was corrected");
    browser.shows("#order-summary", "s***@neu.example");
    assertThat(browser.text("#emails .summary")).contains("expired on Dec 15, 2026");
    assertThat(browser.isVisible("#emails button")).isFalse();
  }

  @Test
  void doubtAfterARestoreShowsTheMessageIdAndSuggestsNeitherAction() throws IOException {
    UUID order = orderWithUnknownOutcome();
    browser.size(360, 740);
    open("#/orders/" + order, "agent");

    browser.shows("#emails .summary", "so it may have arrived or never been sent");
    assertThat(browser.text("#emails .facts"))
        .contains("<" + event + "@kabar.id> together with the recipient");
    assertThat(browser.isVisible("#emails .main")).isFalse();
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("order-unknown-phone");
    browser.click("#emails .arrived");
    browser.click("#act-do");

    browser.shows("#notice", "recorded as arrived");
    browser.shows("#emails .summary", "agent confirmed that it arrived");
    assertThat(PROVIDER.callsFor(event)).isZero();
  }

  @Test
  void unknownOutcomeIsSentAgainOnlyAfterAWarningIsAcknowledged() throws IOException {
    UUID order = orderWithUnknownOutcome();
    browser.size(360, 740);
    open("#/orders/" + order, "agent");

    browser.click("#emails .send-again");
    browser.shows("#act", "may get it twice");
    browser.click("#act-do");
    assertThat(browser.is("document.activeElement.matches('#act-warning:invalid')")).isTrue();
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("send-again-phone");
    browser.click("#act-warning");
    browser.click("#act-do");

    browser.shows("#emails > :last-child .summary", "accepted");
  }

  @Test
  void releasedLinksLeadToTheOrderWhoseAddressCanBeShown() {
    UUID order = paidOrder(event);
    browser.size(360, 740);
    open("#INV%2F" + order, "operator");
    browser.shows("#order-title", "Order INV/" + order);

    browser.open("http://localhost:" + port + "/#" + order);
    browser.shows("#order-summary", "s***@pelanggan.example");
    assertThat(browser.url()).endsWith("#/orders/" + order);
    browser.click("#order-full");

    browser.shows("#order-summary", OrderPaidRecords.ADDRESS);
    assertThat(browser.fitsTheWidth()).isTrue();
  }

  @Test
  void supportFindsAnOrderByNumberAndPreviewsAndResendsItsEmail() throws IOException {
    UUID order = paidOrder(event);
    awaitSent(event);
    open("", "agent");

    browser.find("#query").sendKeys(" INV/" + order, Keys.ENTER);
    browser.shows("#emails .badge", "Sent");
    assertThat(browser.text("#order"))
        .contains("Order INV/" + order)
        .containsPattern("150.000(?!.000)")
        .doesNotContain("partition");
    assertThat(browser.isVisible("#emails .main")).isFalse();
    browser.click("#emails summary");
    browser.shows("#emails", "partition");
    browser.assertAccessible("order-details");

    browser.click("#emails .preview");
    eventually()
        .until(
            () ->
                browser.is(
                    "/150.000/.test(document.querySelector('iframe')?.contentDocument?.body?.innerText)"));
    browser.assertAccessible("preview");
    browser.click("#preview-close");
    assertThat(
            one(
                Long.class,
                "select count(*) from dead_letter_audit where operator = 'agent' and concat(filter, reason) like ?",
                "%" + order + "%"))
        .isOne();

    browser.click("#emails .send-again");
    browser.find("#act-reason").sendKeys("<i>not received", Keys.ENTER);
    browser.shows("#emails", "Receipt, sent again");
    assertThat(browser.text("#emails")).contains("partition"); // Details stay open
    browser.click("#emails > :last-child summary");
    browser.shows("#emails", "<i>not received");
  }

  @Test
  void supportFindsAStandaloneEmailByKeyAndResendsItToAnotherAddress() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    get("/email/preview?kind=low-stock"); // reloads the templates
    GivenRequestedEmail stock = GivenRequestedEmail.standalone("<b>SKU/7");
    ORDERS.requested(stock);
    stock.publishTo(records());
    awaitSent(stock.eventId);
    open("", "agent");
    browser.shows("#row-" + stock.eventId, "<b>SKU/7");

    browser.find("#query").sendKeys("<b>SKU/7", Keys.ENTER);
    browser.shows("#order-title", "Low stock “<b>SKU/7”");
    assertThat(browser.text("#order-summary")).isEqualTo("g***@toko.example");
    assertThat(browser.isVisible("#order-correct")).isFalse();
    browser.click("#emails .send-again");
    browser.find("#act-to").sendKeys("budi@toko.example", Keys.ENTER);
    browser.shows("#emails", "Low stock “<b>SKU/7”, sent again");

    browser.shows("#emails > :last-child .summary", "accepted");
    stock.attach("<i>stock.csv", true);
    ORDERS.requested(stock);
    browser.click("#emails .preview");
    browser.shows("#preview-attachments", "<i>stock.csv");
    browser.click("#preview-close");
    browser.shows("#emails", "Attachments: text/csv");
    browser.click("#order-full");
    browser.shows("#emails", "Attachments: <i>stock.csv");
    stock.attach("later.csv", true);
    ORDERS.requested(stock);
    browser.shows("#emails", "Attachments: <i>stock.csv, text/csv"); // a refresh keeps the name
    browser.assertAccessible("standalone");
  }

  @Test
  void providersResponseIsTextBehindDetails() {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    awaitDeadLetter(event, "OPEN BOUNCED");
    jdbc.sql("update dead_letter set detail = '<img src=x>' where event_id = ?")
        .param(event)
        .update();
    open("#/orders/" + order, "agent");

    browser.shows("#emails .badge", "Bounced");
    assertThat(browser.text("#emails")).doesNotContain("<img");
    browser.click("#emails summary");

    browser.shows("#emails", "<img src=x>");
  }

  @Test
  void previewOfAMessageShowsItsOwnImageButRunsNoScriptAndLoadsNoRemoteImage() {
    GivenRequestedEmail message = GivenRequestedEmail.message("R-" + event, "Thank you");
    message.message.put(
        "html",
        "<img src='cid:logo%40shop'><p>Thank you</p><img src='https://localhost:1/pixel.png' onerror='parent.hacked = true'>");
    message.attach("logo.gif", true);
    ORDERS.requested(message);
    ORDERS.files().image(message.eventId, "logo@shop");
    message.publishTo(records());
    awaitSent(message.eventId);
    open("#/orders/" + message.id, "agent");
    browser.shows("#order-summary", "Reference: R-" + event);

    browser.click("#emails .preview");

    List<String> blocked = new ArrayList<>();
    eventually()
        .untilAsserted(
            () -> {
              blocked.addAll(browser.errors());
              assertThat(blocked)
                  .anyMatch(line -> line.contains("pixel.png") && line.contains("img-src data:"))
                  .anyMatch(line -> line.contains("Blocked script execution"));
            });
    assertThat(browser.is("window.hacked === undefined")).isTrue();
    eventually().until(() -> browser.is("frames[0].document.images[0].naturalWidth === 1"));
  }

  @Test
  void previewOfAMimeMessageShowsItsOwnImage() {
    GivenRequestedEmail message = GivenRequestedEmail.mime("ani@example.com");
    ORDERS.requested(message);
    ORDERS
        .files()
        .mime(
            message.eventId,
            """
            From: shop@toko.example
            Subject: Thank you
            Content-Type: multipart/related; boundary=b

            --b
            Content-Type: text/html

            <img src="cid:logo@shop">
            --b
            Content-Type: image/gif
            Content-ID: <logo@shop>
            Content-Transfer-Encoding: base64

            %s
            --b--
            """
                .formatted(GivenFiles.PIXEL));
    open("#/orders/" + message.id, "agent");

    browser.click("#emails .preview");

    eventually().until(() -> browser.is("frames[0]?.document.images[0]?.naturalWidth === 1"));
  }

  @Test
  void anOperatorDiscardsAWaitingEmailButAReaderIsOfferedNoAction() {
    post("/provider/pause", "{\"reason\":\"maintenance\"}").expect(200);
    String page = "http://localhost:" + port + "/#/orders/" + paidOrder(event);

    browser.open(page, "tamu", "look");
    browser.shows("#emails .summary", "Sending is paused");
    assertThat(browser.isVisible("#order button")).isFalse();

    browser.open(page, "operator", "secret");
    browser.click("#emails .discard");
    browser.find("#act-reason").sendKeys("test order", Keys.ENTER);
    browser.shows("#emails .badge", "Discarded");
    assertThat(deadLetterOf(event)).startsWith("DISCARDED");
  }

  @Test
  void showsWhenAnEmailIsRetried() {
    suspendSending();
    UUID order = paidOrder(event);
    eventually()
        .until(
            () ->
                jdbc.sql(
                            "update inbox set due_at = now() + interval '10 minutes' where event_id = ?")
                        .param(event)
                        .update()
                    == 1);
    activateSending();
    try {
      open("#/orders/" + order, "agent");
      browser.shows("#emails .summary", "Waiting until ");
      assertThat(browser.isVisible("#emails .main, #emails .send-again")).isFalse();
    } finally {
      post("/waiting-emails/" + event + "/discard", "{\"reason\":\"end of test\"}").expect(200);
    }
  }

  @Test
  void linkToAnUnknownOrderSaysSo() {
    open("#/orders/" + event, "agent");

    browser.shows("#order-note", "No order or email has the id");
    browser.click("#back");
    browser.find("#recent:not([aria-busy])");
    assertThat(browser.errors()).isNotEmpty().allMatch(error -> error.contains("404"));
  }

  private UUID orderWithBouncedReceipt() {
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    return order;
  }

  /** An earlier attempt had no result, and its idempotency key has expired. */
  private UUID orderWithUnknownOutcome() {
    UUID order = ORDERS.paid();
    jdbc.sql(
            """
            insert into processed_event (event_id, order_id, state, attempts, unknown_since)
            values (?, ?, 'UNSENT', 1, now() - interval '25 hours')
            """)
        .params(event, order)
        .update();
    records().paid(event, order);
    awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN");
    return order;
  }

  private void open(String fragment, String user) {
    browser.open("http://localhost:" + port + "/" + fragment, user, "secret");
  }

  private UUID bouncedResendToTheOffice(UUID order) {
    UUID resend = UUID.randomUUID();
    operator()
        .post(
            "/orders/" + order + "/emails",
            Map.of("key", resend, "to", "kantor@kerja.example", "reason", "for the office"));
    awaitSent(resend);
    report("g" + resend, "bounced", messageOf(resend));
    return resend;
  }
}
