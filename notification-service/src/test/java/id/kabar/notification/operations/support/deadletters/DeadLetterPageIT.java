package id.kabar.notification.operations.support.deadletters;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.ServiceWithWebhooks;
import id.kabar.testservers.Browser;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;
import org.springframework.beans.factory.annotation.Autowired;

/** The dead-letter page in a browser. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    except = {
      "countsAndListsDeadLettersWithTheirHistory",
      "replaysAfterConfirmation",
      "replaysByFilterAndShowsTheProgress"
    },
    coveredBy = "ColleaguesPageIT")
class DeadLetterPageIT extends ServiceWithWebhooks {

  @RegisterExtension static final Browser browser = new Browser();

  @Autowired DataSource connections;

  @BeforeEach
  void closeEarlierDeadLetters() {
    jdbc.sql("update dead_letter set state = 'DISCARDED', settled_at = now() where state = 'OPEN'")
        .update();
    jdbc.sql("delete from replay_job").update();
  }

  @AfterEach
  void restoreTimeZone() {
    browser.timeZone("");
  }

  @AfterEach
  void consoleShowsNoError() {
    assertThat(browser.errors()).isEmpty();
  }

  @Test
  void countsAndListsDeadLettersWithTheirHistory() {
    List<UUID> events = rejected(3);
    open();
    assertThat(browser.text("#waiting")).isEqualTo("3 open: 3 rejected");
    assertThat(browser.isVisible("main .main, #filter")).isFalse();
    assertThat(browser.all("#letters tr")).hasSize(3);
    assertThat(browser.text("#letters tr"))
        .contains("s***@pelanggan.example", "No automatic retry");

    long id = idOf(events.getFirst());
    browser.click("#letter-%s button".formatted(id));
    browser.shows("#letter-body", "Attempt 1: HTTP 422");
    assertThat(browser.text("#letter-body"))
        .contains("s***@pelanggan.example")
        .doesNotContain(OrderPaidRecords.ADDRESS, "partition");

    browser.click("#letter-full");
    browser.shows("#letter-body", OrderPaidRecords.ADDRESS);
    assertThat(get("/dead-letters/" + id).toString()).contains("\"action\":\"SHOW\"");
  }

  @Test
  void replaysAfterConfirmation() {
    UUID event = rejected(1).getFirst();
    open();
    browser.click("#letter-%s button".formatted(idOf(event)));
    browser.click("#letter-replay");
    assertThat(deadLetterOf(event)).isEqualTo("OPEN REJECTED");
    browser.click("#act-do");
    browser.shows("#notice", "was queued for sending");
    awaitDeadLetter(event, "RESOLVED REJECTED");
    eventually().until(() -> browser.text("#waiting").equals("No open dead letters"));
  }

  @Test
  void unreadableDeadLetterIsNotShownAsQueued() {
    long id = unreadable();
    open();
    browser.click("#letter-%s button".formatted(id));
    browser.click("#letter-replay");
    browser.click("#act-do");
    browser.shows("#notice", "Dead letter %s is still open: not a JSON object".formatted(id));
  }

  @Test
  void replaysByFilterAndShowsTheProgress() {
    List<UUID> events = rejected(4);
    jdbc.sql("update dead_letter set replays = 5 where event_id = ?").param(events.get(3)).update();
    open();
    browser.click("#filters summary");
    browser.click("[name=cause] [value=REJECTED]");
    browser.shows("#filters summary", "active");
    browser.click("#replay-all");
    browser.shows(
        "#act-text", "3 of 4 open dead letters with the cause “Rejected” will be replayed.");
    browser.shows("#act-refusals", "1 skipped: too many replays");
    browser.click("#act-do");
    browser.shows("#jobs", "is done: 3 sent, 1 skipped.");
    events.subList(0, 3).forEach(event -> awaitDeadLetter(event, "RESOLVED REJECTED"));
  }

  @Test
  void replayThatFailedAgainIsNotCreditedWithALaterOne() {
    rejected(2);
    PROVIDER.answers(422);
    open();

    browser.click("#replay-all");
    browser.click("#act-do");

    browser.shows("#jobs", "is done: 2 failed again.");
    PROVIDER.reset();

    operator().post("/dead-letters/replay", Map.of());

    browser.shows("#jobs", "is done: 2 sent.");
    assertThat(browser.text("#jobs"))
        .containsSubsequence("is done: 2 sent.", "is done: 2 replayed again later.");
  }

  @Test
  void cancelledReplayDoesNotHideThatAnEarlierOneFailed() {
    rejected(2);
    PROVIDER.answers(422);
    operator().post("/dead-letters/replay", Map.of("perSecond", 500));
    open();
    browser.shows("#jobs", "is done: 2 failed again.");
    suspendSending();
    String job = operator().post("/dead-letters/replay", Map.of()).requiredAt("/job/id").asString();

    operator().post("/dead-letters/jobs/" + job + "/cancel", Map.of());

    browser.shows("#jobs", "is cancelled: 2 left open.");
    assertThat(browser.text("#jobs")).contains("is done: 2 failed again.");
  }

  @Test
  void errorAfterBackDoesNotInviteARepeatAndOutlastsAnOutage() {
    UUID event = UUID.randomUUID();
    UUID order = paidOrder(event);
    awaitSent(event);
    browser.open("http://localhost:" + port + "/", "operator", "secret");
    browser.run("location.hash = '#/orders/" + order + "'");
    browser.click("#emails .send-again");
    browser.run(
        """
        window.failedPolls = 0;
        const outage = new Promise((_, reject) => window.fail = () => reject(new TypeError('offline')));
        window.fetch = url => outage.finally(() => failedPolls += String(url).includes('/emails?') ? 1 : 0);
        """);
    browser.click("#act-do");
    browser.run("history.back()");
    eventually().until(() -> !browser.isVisible("#act"));

    browser.run("fail()");
    eventually().until(() -> browser.is("failedPolls > 1"));

    assertThat(browser.text("#notice")).contains("check the order").doesNotContain("Repeating");
  }

  @Test
  void replayCountsEachEmailOnceAndIsDoneOnlyWhenAllAreSent() {
    rejected(2);
    suspendSending();
    operator().post("/dead-letters/replay", Map.of("perSecond", 500));
    open();
    assertThat(browser.text("#jobs")).contains("is running: 2 waiting.");

    PROVIDER.holdResponses();
    activateSending();
    browser.shows("#jobs", "is still sending: 2 being sent.");

    PROVIDER.releaseResponses();
    browser.shows("#jobs", "is done: 2 sent.");
  }

  @Test
  void replayCountsNewEmailsAndUnreadableRecordsSeparately() {
    unreadable();
    UUID event = UUID.randomUUID();
    UUID order = paidOrder(event);
    awaitSent(event);
    report("g" + event, "bounced", messageOf(event));
    awaitDeadLetter(event, "OPEN BOUNCED");

    operator().post("/dead-letters/replay", Map.of("force", true, "reason", "unblocked"));

    awaitSent(one(UUID.class, "select event_id from resend where order_id = ?", order));
    open();
    assertThat(browser.text("#jobs"))
        .contains("done: 1 replaced by a new email, 1 still unreadable.");
  }

  @Test
  void dialogCannotBeCancelledWhileItsRequestRuns() {
    long id = idOf(rejected());
    open();
    beginToDiscard(id);

    assertThat(browser.find("#act-cancel").isEnabled()).isFalse();
    browser.press(Keys.ESCAPE);
    browser.press(Keys.ESCAPE);
    browser.press(Keys.ESCAPE);
    assertThat(browser.text("#act")).contains("Waiting for Kabar’s response");

    jdbc.sql("update dead_letter set state = 'DISCARDED', settled_at = now()").update();
    browser.run("release()");
    browser.shows("#act-problem", "already resolved or discarded");
    assertThat(browser.errors()).singleElement().asString().contains("409");
    assertThat(browser.text("#act")).doesNotContain("Waiting");
    browser.press(Keys.ESCAPE);
    eventually().until(() -> !browser.isVisible("#act"));
  }

  @ParameterizedTest
  @CsvSource({"false, was marked as handled", "true, changed nothing"})
  void resultAfterBackIsANoticeAndSparesTheNextDialog(boolean fails, String notice) {
    List<Long> ids = rejected(2).stream().map(this::idOf).toList();
    open();
    browser.run("history.pushState(null, '', '#/')");
    beginToDiscard(ids.getFirst());
    browser.run("history.back()");
    eventually().until(() -> !browser.isVisible("#act"));
    browser.click("#letter-%s button".formatted(ids.getLast()));
    browser.click("#letter-discard");
    browser.find("#act-reason").sendKeys("half a reas");
    if (fails) {
      operator().post("/dead-letters/" + ids.getFirst() + "/discard", Map.of("reason", "x"));
    }

    browser.run("release()");

    eventually().until(() -> browser.isVisible("#notice, #act-problem"));
    assertThat(browser.isVisible("#act-problem")).isFalse();
    assertThat(browser.text("#notice")).contains("letter " + ids.getFirst(), notice);
    assertThat(browser.is("act.open && letter.open")).isTrue();
    assertThat(browser.find("#act-reason").getDomProperty("value")).isEqualTo("half a reas");
    assertThat(browser.find("#act-do").isEnabled()).isTrue();
    assertThat(browser.errors()).hasSize(fails ? 1 : 0);
  }

  @Test
  void supportPageAlsoShowsAnErrorAfterBack() {
    UUID event = UUID.randomUUID();
    UUID order = paidOrder(event);
    awaitSent(event);
    browser.open("http://localhost:" + port + "/", "operator", "secret");
    browser.run("location.hash = '#/orders/" + order + "'");
    holdChanges();
    browser.click("#emails .send-again");
    browser.find("#act-to").sendKeys("no address", Keys.ENTER);
    browser.run("history.back()");
    eventually().until(() -> !browser.isVisible("#act"));

    browser.run("release()");

    eventually()
        .until(
            () ->
                browser.is(
                    "!!document.querySelector('#notice:not([hidden]), #act-problem:not([hidden])')"));
    assertThat(browser.errors()).singleElement().asString().contains("400");
    assertThat(browser.text("#notice")).contains("Send again", "The text");
  }

  @Test
  void urlSelectsTheSameTimeInEveryTimeZone() {
    List<UUID> events = rejected(2);
    String fail = "update dead_letter set last_failed_at = ?::timestamptz where event_id = ?";
    jdbc.sql(fail).params("2020-01-02T03:14:00Z", events.getFirst()).update();
    jdbc.sql(fail).params("2020-01-02T03:16:00Z", events.getLast()).update();
    browser.timeZone("Asia/Jakarta");
    open();
    browser.run(
        """
        const field = document.querySelector('[name=until]');
        field.value = '2020-01-02T10:15';
        field.dispatchEvent(new Event('change', { bubbles: true }));
        """);

    browser.timeZone("Europe/Berlin");
    browser.open(browser.url());

    assertThat(browser.find("[name=until]").getDomProperty("value")).isEqualTo("2020-01-02T04:15");
    browser.shows("#letter-" + idOf(events.getFirst()), "Rejected");
    assertThat(browser.all("#letters tr")).hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"until=yesterday", "since=2020-01-02T10:15", "cause=NONE", "casue=POISON"})
  void unreadableUrlSelectsNothing(String filter) {
    rejected();

    open("#/?" + filter);

    assertThat(browser.isVisible("#letters tr, #discard-all:enabled, #replay-all:enabled"))
        .isFalse();
    browser.shows("#none", "cannot read “" + filter + "”");
    browser.click("[name=state] [value='']");
    assertThat(browser.url()).contains(filter.substring(0, 10));
    browser.click("#clear");
    browser.shows("#letters", "Rejected");
  }

  @ParameterizedTest
  @CsvSource({
    "#discard-all, 1 dead letter discarded.",
    "#replay-all, skipped 2 of the 3 dead letters."
  })
  void bulkActionSparesWhatWasOpenedAfterItsCount(String button, String result) {
    List<UUID> counted = rejected(3);
    open();
    browser.click(button);
    browser.shows("#act-text", "3 open dead letters");

    operator().post("/dead-letters/" + idOf(counted.get(0)) + "/discard", Map.of("reason", "x"));
    UUID added = rejected();
    // A bounce has the time of the provider's report, which can precede the count.
    jdbc.sql("update dead_letter set last_failed_at = now() - interval '1 h' where event_id = ?")
        .param(added)
        .update();
    UUID reopened = counted.get(1);
    PROVIDER.answers(422);
    operator().post("/dead-letters/" + idOf(reopened) + "/replay", Map.of());
    awaitDeadLetter(reopened, "OPEN REJECTED");
    browser.find("#act-reason").sendKeys("customers were called", Keys.ENTER);

    browser.shows("#notice", result);
    assertThat(List.of(added, reopened)).map(this::deadLetterOf).containsOnly("OPEN REJECTED");
    assertThat(get("/dead-letters/" + idOf(reopened)).at("/letter/replays").asInt()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "discard, discard, marked it as handled",
    "discard, replay, replayed it",
    "replay, discard, marked it as handled",
    "replay, replay, replayed it"
  })
  void requestThatChangesNothingNamesTheOtherStep(String action, String faster, String step) {
    UUID event = rejected();
    suspendSending();
    open();
    holdChanges();
    browser.click("#letter-%s button".formatted(idOf(event)));
    browser.click("#letter-" + action);
    confirm();

    operator().post("/dead-letters/" + idOf(event) + "/" + faster, Map.of("reason", "x"));
    browser.run("release()");

    browser.shows("#notice", "changed nothing");
    assertThat(browser.text("#notice")).contains("Other steps: operator (your account) " + step);
    assertThat(browser.errors()).singleElement().asString().contains("409");
    browser.shows("#none", "No dead letters match");
    assertThat(browser.isVisible("dialog")).isFalse();
    awaitFocusIn("main");
    post("/waiting-emails/" + event + "/discard", "{\"reason\":\"end of test\"}");
  }

  @Test
  void replayAfterAColleaguesThatFailedAgainSaysSo() {
    UUID event = rejected();
    open();
    browser.click("#letter-%s button".formatted(idOf(event)));
    browser.click("#letter-replay");
    PROVIDER.answers(422);
    operator().post("/dead-letters/" + idOf(event) + "/replay", Map.of());
    awaitDeadLetter(event, "OPEN REJECTED");
    PROVIDER.reset();

    confirm();

    browser.shows(
        "#notice.bad", "was queued for sending. Other steps: operator (your account) replayed it.");
    awaitSent(event);
  }

  @Test
  void stepDuringASlowResponseIsNotTakenForTheUsersOwn() {
    UUID event = rejected();
    open();
    browser.click("#letter-%s button".formatted(idOf(event)));
    browser.click("#letter-replay");
    browser.run(
        """
        const send = fetch;
        const released = new Promise(resolve => window.release = resolve);
        window.fetch = async (url, options) => {
          const response = await send(url, options);
          if (options.method === 'POST') await released;
          return response;
        };
        """);
    PROVIDER.answers(422);
    confirm();
    eventually().until(() -> get("/dead-letters/" + idOf(event)).path("attempts").size() == 2);
    awaitDeadLetter(event, "OPEN REJECTED");

    operator().post("/dead-letters/" + idOf(event) + "/discard", Map.of("reason", "x"));
    browser.run("release()");

    browser.shows("#notice", "letter " + idOf(event));
    assertThat(browser.text("#notice.bad"))
        .endsWith("Other steps: operator (your account) marked it as handled.");
  }

  @Test
  void discardOfARejectedAddressIsCalledHandledAndPromisesNothing() {
    long id = idOf(rejected());
    open();
    beginToDiscard(id);
    assertThat(browser.text("#act-text")).contains("as handled").doesNotContain("will not be");

    browser.run("release()");

    browser.shows("#notice", "Dead letter %s was marked as handled.".formatted(id));
  }

  @Test
  void warningSaysForAsLongAsThePageIsOffline() {
    long id = idOf(rejected());
    open();
    browser.click("#discard-all");
    browser.find("#act[open]");
    operator().post("/dead-letters/" + id + "/discard", Map.of("reason", "x"));
    confirm();
    browser.shows("#notice", "changed nothing");
    String warning = browser.text("#notice");

    browser.run("window.send = fetch; window.fetch = () => Promise.reject(new TypeError())");
    browser.shows("#notice", warning + " This page may be out of date");
    browser.run("window.fetch = send");

    eventually().until(() -> browser.text("#notice").equals(warning));
    assertThat(warning).doesNotContain("current state");
  }

  @Test
  void idInTheUrlOpensADeadLetterWithoutAReload() {
    List<Long> ids = rejected(2).stream().map(this::idOf).toList();
    open();

    for (long id : ids) {
      browser.run("location.hash = " + id);
      browser.shows("#letter-title", "Dead letter " + id);
    }
    browser.run("history.back()");

    browser.shows("#letter-title", "Dead letter " + ids.getFirst());
  }

  @ParameterizedTest
  @ValueSource(strings = {"#discard-all", "#replay-all", "#arrived"})
  void slowerBulkActionSaysThatItChangedNothing(String button) {
    UUID event = button.equals("#arrived") ? UnknownOutcomesIT.recoveredRow(records()) : rejected();
    eventually().until(() -> deadLetterOf(event).startsWith("OPEN"));
    open();
    if (button.equals("#arrived")) {
      browser.click("#letters input");
    }
    browser.click(button);
    browser.find("#act[open]");
    holdChanges();
    confirm();

    operator().post("/dead-letters/" + idOf(event) + "/discard", Map.of("reason", "x"));
    browser.run("release()");

    browser.shows("#notice", "changed nothing.");
    assertThat(browser.text("#notice"))
        .contains("operator (your account)", "(dead letter %s)".formatted(idOf(event)));
    browser.shows("#none", "No dead letters match");
    awaitFocusIn("main");
  }

  @Test
  void slowerCancellationNamesTheColleague() {
    rejected();
    suspendSending();
    String job = operator().post("/dead-letters/replay", Map.of()).requiredAt("/job/id").asString();
    open();
    holdChanges();
    browser.click("#jobs button");

    operator().post("/dead-letters/jobs/" + job + "/cancel", Map.of());
    browser.run("release()");

    browser.shows("#notice", "changed nothing.");
    assertThat(browser.text("#notice")).contains("operator (your account) cancelled it.");
    browser.shows("#jobs", "is cancelled: 1 left open.");
    assertThat(browser.errors()).singleElement().asString().contains("409");
    awaitFocusIn("#job-" + job);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void replayIsRefusedIfAColleagueDiscardsItFirst(boolean bounced) throws Exception {
    UUID event = bounced ? UUID.randomUUID() : rejected();
    if (bounced) {
      paidOrder(event);
      awaitSent(event);
      report("g" + event, "bounced", messageOf(event));
    }
    String replay = "/dead-letters/" + idOf(event) + "/replay";
    String waiting = "select exists (select from pg_locks where not granted)";

    try (Connection colleague = connections.getConnection();
        Statement discard = colleague.createStatement();
        var operators = Executors.newVirtualThreadPerTaskExecutor()) {
      colleague.setAutoCommit(false);
      discard.execute(
          "update dead_letter set state = 'DISCARDED', settled_at = now() where state = 'OPEN'");
      var response = operators.submit(() -> post(replay, "{\"force\":true,\"reason\":\"x\"}"));
      eventually().until(() -> one(Boolean.class, waiting));
      colleague.commit();

      assertThat(response.get().expect(409).text()).contains("replay-not-open");
    }
  }

  @Test
  void focusStaysInADialogWhoseButtonIsDisabledOrHidden() {
    long id = idOf(rejected());
    open();
    browser.click("#letter-%s button".formatted(id));
    browser.click("#letter-full");
    browser.shows("#letter-body", OrderPaidRecords.ADDRESS);
    awaitFocusIn("#letter");

    browser.click("#letter-replay");
    holdChanges();
    browser.click("#act-do");
    awaitFocusIn("#act");
    jdbc.sql("update dead_letter set state = 'DISCARDED', settled_at = now()").update();
    browser.run("release()");

    browser.shows("#act-problem", "already resolved or discarded");
    assertThat(browser.errors()).singleElement().asString().contains("409");
    awaitFocusIn("#act-do");
  }

  @Test
  void dryRunKeepsAnEarlierUntil() {
    String until = "2020-01-01T00:00:00Z";

    assertThat(
            operator()
                .post("/dead-letters/discard", Map.of("dryRun", true, "until", until))
                .at("/counted/until")
                .asString(""))
        .isEqualTo(until);
  }

  @Test
  void dateWithoutATimeSelectsNothing() {
    rejected();
    open();
    browser.click("#filters summary");

    browser.find("[name=until]").sendKeys("01022020");

    browser.shows("#none", "Enter both a date and a time for “Failed before”");
    assertThat(browser.isVisible("#letters tr, #discard-all:enabled, #replay-all:enabled"))
        .isFalse();
    browser.click("#clear");
    browser.shows("#letters", "Rejected");
  }

  @Test
  void unknownOrderNumberEmptiesTheList() {
    rejected();
    open();
    browser.click("#filters summary");

    browser.find("[name=orderId]").sendKeys("<b>INV/0", Keys.TAB);

    browser.shows("#none", "No order has the number “<b>INV/0”.");
    assertThat(browser.isVisible("#letters tr, #discard-all:enabled, #notice")).isFalse();
  }

  @Test
  void filterSurvivesReloadAndBack() {
    rejected();
    open();
    browser.click("#filters summary");
    browser.click("[name=state] [value='']");
    browser.click("[name=cause] [value=WITHDRAWN]");
    assertThat(browser.url()).endsWith("/dead-letters/#/?state=&cause=WITHDRAWN");

    browser.run("history.back()");
    browser.shows("[name=cause] :checked", "All");
    browser.shows("#letters", "Rejected");
    browser.open(browser.url());

    browser.shows("#filters summary", "active");
    assertThat(browser.text("[name=state] :checked")).isEqualTo("All");
  }

  @Test
  void noticeAppearsInViewOfAScrolledPage() {
    UUID event = rejected(5).getFirst();
    long id = idOf(event);
    browser.size(360, 400);
    open();

    browser.click("#letter-%s button".formatted(id));
    browser.click("#letter-replay");
    browser.click("#act-do");

    browser.shows("#notice", "was queued");
    assertThat(browser.is("scrollY > 0")).isTrue();
    assertThat(
            browser.is(
                "(it => it.top >= 0 && it.bottom <= innerHeight)(notice.getBoundingClientRect())"))
        .isTrue();
    awaitSent(event); // or the next test's provider could reject it
  }

  @Test
  void worksWithTheKeyboardAlone() {
    List<UUID> events = rejected(2);
    open();
    browser.tabTo("#letter-%s button".formatted(idOf(events.getFirst())));
    browser.press(Keys.ENTER);
    browser.shows("#letter-title", "Dead letter " + idOf(events.getFirst()));
    browser.press(Keys.ESCAPE);
    eventually().until(() -> !browser.is("document.getElementById('letter').open"));

    browser.tabTo("#discard-all");
    browser.press(Keys.ENTER);
    browser.shows("#act-text", "2 open dead letters will be discarded.");
    UUID unconfirmed = rejected();
    browser.tabTo("#act-reason");
    browser.press(Keys.ENTER); // without a reason nothing happens
    assertThat(deadLetterOf(events.getFirst())).isEqualTo("OPEN REJECTED");
    browser.press("customers were called", Keys.ENTER);
    browser.shows("#notice", "2 dead letters discarded.");
    assertThat(deadLetterOf(unconfirmed)).isEqualTo("OPEN REJECTED");
    assertThat(events)
        .allSatisfy(event -> assertThat(deadLetterOf(event)).isEqualTo("DISCARDED REJECTED"));
  }

  @Test
  void selectedUnknownOutcomesAreClosedAsArrivedAndNoActionIsSuggested() throws IOException {
    rejected();
    List<UUID> events =
        Stream.generate(() -> UnknownOutcomesIT.recoveredRow(records())).limit(3).toList();
    events.forEach(event -> awaitDeadLetter(event, "OPEN OUTCOME_UNKNOWN"));
    browser.size(360, 1200);
    open();

    browser.shows(
        "#letter-" + idOf(events.getFirst()),
        "<"
            + events.getFirst()
            + "@kabar.id> together with the recipient, because all recipients of a message share it · Row of");
    assertThat(browser.all("#letters .check:not([hidden])")).hasSize(3);
    assertThat(browser.isVisible("main .main")).isFalse();
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.assertAccessible("unknown-outcomes-phone");
    browser.click("#letter-%s input".formatted(idOf(events.get(0))));
    browser.click("#letter-%s input".formatted(idOf(events.get(2))));
    browser.click("#arrived");
    browser.click("#act-do");

    browser.shows("#notice", "2 of 2 emails recorded as arrived.");
    assertThat(events).map(this::stateOf).containsExactly("SENT", "UNSENT", "SENT");
    browser.click("#letter-%s button".formatted(idOf(events.get(1))));
    browser.shows("#letter-body", "<" + events.get(1) + "@kabar.id>");
    assertThat(browser.isVisible("#letter .main")).isFalse();
  }

  @Test
  void onlyAClosedRejectionIsCalledHandled() {
    UUID other = rejected();
    jdbc.sql("update dead_letter set cause = 'UNEXPECTED' where state = 'OPEN'").update();
    UUID wrongAddress = rejected();
    for (UUID event : List.of(other, wrongAddress)) {
      operator().post("/dead-letters/" + idOf(event) + "/discard", Map.of("reason", "called"));
    }
    open();

    browser.click("#filters summary");
    browser.click("[name=state] [value=DISCARDED]");

    browser.shows("#letter-%s .state".formatted(idOf(other)), "Discarded");
    assertThat(browser.text("#letter-%s .state".formatted(idOf(wrongAddress))))
        .isEqualTo("Handled");
    browser.click("#letter-%s button".formatted(idOf(wrongAddress)));
    browser.shows("#letter-body", "operator marked it as handled: called");
    assertThat(browser.text("#letter-body")).doesNotContainIgnoringCase("discarded");
  }

  @Test
  void fitsAPhone() {
    List<UUID> events = rejected(3);
    browser.size(360, 740);
    open();
    assertThat(browser.all("#letters tr")).hasSize(3);
    assertThat(browser.fitsTheWidth()).isTrue();
    browser.click("#letter-%s button".formatted(idOf(events.getFirst())));
    browser.shows("#letter-body", "HTTP 422");
    assertThat(browser.fitsTheWidth()).isTrue();
  }

  @Test
  void showsAProblemAsText() {
    UUID event = rejected(1).getFirst();
    open();
    browser.click("#letter-%s button".formatted(idOf(event)));
    browser.click("#letter-replay");
    jdbc.sql("update dead_letter set state = 'DISCARDED', settled_at = now()").update();
    browser.click("#act-do");
    browser.shows("#act-problem", "already resolved or discarded");
    assertThat(browser.errors()).singleElement().asString().contains("409");
  }

  @Test
  void listsAndFiltersByOrderNumber() {
    rejected();
    UUID event = UUID.randomUUID();
    UUID order = ORDERS.paid();
    PROVIDER.answers(422);
    records()
        .value(
            order.toString(),
            OrderPaidRecords.json(event, order)
                .replaceFirst("\\{", "{\"orderNumber\":\"INV/" + order + "\","),
            "id.kabar.OrderPaid.v1");
    awaitDeadLetter(event, "OPEN REJECTED");
    open();

    browser.click("#filters summary");
    browser.find("[name=orderId]").sendKeys("INV/" + order, Keys.TAB);

    eventually().until(() -> browser.all("#letters tr").size() == 1);
    assertThat(browser.text("#letters .order a")).isEqualTo("INV/" + order);
    browser.click("#discard-all");
    browser.shows("#act-text", "1 open dead letter of order INV/" + order + " will");
  }

  @Test
  void oneDecisionCoversOnlyTheShopsCopies() {
    List<UUID> events = rejected(2);
    jdbc.sql("update processed_event set copy_of = ? where event_id = ?").params(events).update();
    open();

    browser.click("#filters summary");
    browser.find("[name=copies]").sendKeys("Only", Keys.TAB);

    eventually().until(() -> browser.all("#letters tr").size() == 1);
    browser.shows("#letter-" + idOf(events.getLast()), "shop’s copy");
    browser.click("#discard-all");
    browser.shows("#act-text", "1 open dead letter among the shop’s copies will be discarded.");
  }

  @Test
  void aReaderIsOfferedNoAction() {
    long id = idOf(rejected());

    browser.open("http://localhost:" + port + "/dead-letters/#" + id, "tamu", "look");

    browser.shows("#letter-body", "HTTP 422");
    assertThat(
            browser.isVisible(
                "#replay-all, #discard-all, #letter-full, #letter-replay, #letter-discard"))
        .isFalse();
  }

  @Test
  void axeCoreReportsNothing() throws IOException {
    long id = idOf(rejected(2).getFirst());
    open();
    browser.assertAccessible("dead-letters");
    browser.size(360, 1200);
    browser.assertAccessible("dead-letters-phone");
    browser.click("#letter-%s button".formatted(id));
    browser.shows("#letter-body", "HTTP 422");
    browser.assertAccessible("dead-letter");
  }

  private long unreadable() {
    records().value("key", "poison", "id.kabar.OrderPaid.v1");
    String open = "select coalesce(max(id), 0) from dead_letter where state = 'OPEN'";
    return eventually().until(() -> one(Long.class, open), deadLetter -> deadLetter > 0);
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

  private static void confirm() {
    browser.run("document.getElementById('act-reason').value = 'called'");
    browser.click("#act-do");
  }

  private static void awaitFocusIn(String css) {
    String focused =
        "(it => it.checkVisibility() && !it.disabled && !!it.closest('%s'))(document.activeElement)"
            .formatted(css);
    eventually().until(() -> browser.is(focused));
  }

  private static void beginToDiscard(long id) {
    holdChanges();
    browser.click("#letter-%s button".formatted(id));
    browser.click("#letter-discard");
    browser.find("#act-reason").sendKeys("called", Keys.ENTER);
  }

  private void open() {
    open("");
  }

  private void open(String fragment) {
    browser.open("http://localhost:" + port + "/dead-letters/" + fragment, "operator", "secret");
    browser.shows("#waiting", "open");
  }
}
