package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.PendingEmails;
import id.kabar.notification.kafka.ListenerFailures;
import id.kabar.notification.kafka.Topics;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.ShopOutbox;
import id.kabar.notification.recovery.reconciliation.OverdueEvents;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.sending.state.ManualControl;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendLoopHealth;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.sending.state.SendingStatus;
import id.kabar.notification.sending.state.SuspensionReason;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.Overdue;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import id.kabar.support.tasks.PeriodicTasks;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.dao.QueryTimeoutException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

class FlowMonitorTest {

  private static final Instant START = Instant.parse("2026-12-24T10:00:00Z");
  private static final Instant EARLIER = START.minusSeconds(90);
  private static final Overdue LATE = new Overdue(4, EARLIER);
  private static final String PROVIDERS_TEXT = "550 account 17 is closed";

  private final SendingState sending = mock();
  private final Routes routes = mock();
  private final Route primary = mock();
  private final Inbox inbox = mock();
  private final FailedCalls failedCalls = mock();
  private final LedgerCheckpoints ledger = mock();
  private final OverdueEvents events = mock();
  private final OrderService orders = mock();
  private final OrderDirectory directory = mock();
  private final SendLoopHealth loop = mock();
  private final ListenerFailures listeners = mock();
  private final Topics topics = mock();
  private final PeriodicTasks tasks = mock();
  private final Clock clock = mock();
  private final MeterRegistry meters = new SimpleMeterRegistry();
  private final SendingConditions ofSending =
      new SendingConditions(sending, routes, inbox, failedCalls, ledger, loop);
  private final ArrivalConditions ofArrival =
      new ArrivalConditions(events, orders, directory, listeners, topics, tasks, clock);
  private final Messages messages =
      new Messages(new AlertSettings(null, "http://localhost"), "", GivenSettings.email());
  private FlowMonitor monitor;

  @BeforeEach
  void nothingIsDelayed() {
    atSecond(0);
    suspend(null, false);
    when(routes.primary()).thenReturn(primary);
    when(inbox.pending()).thenReturn(new PendingEmails(7, 6, 190_000));
    when(inbox.overdueFor(any(), anyBoolean())).thenReturn(new Overdue(0, null));
    when(events.areTracked()).thenReturn(true);
    when(orders.shopOutbox()).thenReturn(withFailedRows(false));
    monitor = new FlowMonitor(ofSending, ofArrival, clock, meters);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # faults,           state,          cause,                     seconds, search incomplete, doctor
          none,               FLOWING,        ,                            , false, OK
          outage fallback,    FLOWING,        ,                            , false, OK
          rate-limit,         FLOWING,        ,                            , false, OK
          rate-limit overdue, DELAYED,        EMAILS_LATE,               90, false, ERROR
          two-refused,        FLOWING,        ,                            , false, OK
          three-refused,      DELAYED,        EMAILS_LATE,               90, false, ERROR
          quota,              DELAYED,        SENDING_SUSPENDED,         90, false, WARNING
          outage overdue,     DELAYED,        SENDING_SUSPENDED,         90, false, WARNING
          pause,              DELAYED,        SENDING_SUSPENDED,         90, false, WARNING
          unverified,         DELAYED,        LEDGER_NOT_VERIFIED,        0, false, WARNING
          missing,            DELAYED,        EVENTS_MISSING,             0, false, ERROR
          unread,             DELAYED,        EVENTS_UNREAD,             90, false, ERROR
          send-loop overdue,  DELAYED,        SEND_LOOP_FAILING,          0, false, ERROR
          listener unread,    DELAYED,        LISTENER_FAILING,           0, false, ERROR
          unpublished,        DELAYED,        OUTBOX_LATE,               90, false, ERROR
          unpublished no-kafka,DELAYED,       KAFKA_UNAVAILABLE,         90, false, ERROR
          no-kafka,           FLOWING,        ,                            , false, OK
          late-rows,          DELAYED,        SHOP_OUTBOX_LATE,          90, true,  WARNING
          no-grant,           DELAYED,        SHOP_OUTBOX_UNREADABLE,     0, true,  ERROR
          timeout,            DELAYED,        SHOP_OUTBOX_UNREADABLE,     0, true,  ERROR
          timeout no-orders,  DELAYED,        ORDER_SERVICE_UNAVAILABLE,  0, true,  ERROR
          no-connection,      DELAYED,        ORDER_SERVICE_UNAVAILABLE,  0, true,  ERROR
          failing,            UNKNOWN,        RECONCILIATION_FAILING,     0, false, ERROR
          task,               UNKNOWN,        TASK_FAILING,               0, false, WARNING
          orders-task,        UNKNOWN,        TASK_FAILING,               0, false, WARNING
          no-database,        UNKNOWN,        ,                           0, true,  ERROR
          disabled,           PARTLY_CHECKED, ,                            , false, WARNING
          disabled pause,     DELAYED,        SENDING_SUSPENDED,         90, false, WARNING
          """)
  void pagesAndDoctorGetOneAnswer(
      String faults,
      Flow.State state,
      Alert cause,
      Long seconds,
      boolean incomplete,
      Severity doctor) {
    Stream.of(faults.split(" ", -1)).forEach(this::given);

    Flow flow = monitor.current();

    assertThat(flow.withoutCauses())
        .isEqualTo(
            new Flow(
                state,
                seconds == null ? null : START.minusSeconds(seconds),
                incomplete,
                faults.contains("refused"),
                cause == Alert.TASK_FAILING,
                List.of()));
    assertThat(flow.causes().stream().map(Flow.Cause::code).filter(Objects::nonNull))
        .containsExactlyElementsOf(Stream.ofNullable(cause).toList());
    assertThat(new FlowDiagnostic(monitor, messages).run())
        .extracting(Finding::severity)
        .containsExactly(doctor);
  }

  @ParameterizedTest
  @CsvSource({
    "overdue, false",
    "overdue slow, true",
    "overdue rate-limit, true",
    "three-refused, true",
    "outage, true",
    "pause slow, false"
  })
  void saysWhetherEmailsWaitForTheProvider(String faults, boolean atProvider) {
    Stream.of(faults.split(" ", -1)).forEach(this::given);

    assertThat(monitor.current().causes()).map(Flow.Cause::atProvider).containsExactly(atProvider);
  }

  @ParameterizedTest
  @CsvSource({
    "three-refused task,  EMAILS_LATE,               TASK_FAILING",
    "pause orders-task,   SENDING_SUSPENDED,         TASK_FAILING",
    "no-connection task,  ORDER_SERVICE_UNAVAILABLE, TASK_FAILING",
    "no-grant task,       SHOP_OUTBOX_UNREADABLE,    TASK_FAILING",
    "unpublished failing, OUTBOX_LATE,               RECONCILIATION_FAILING"
  })
  void delayHidesNoDoubt(String faults, Alert delay, Alert doubt) {
    Stream.of(faults.split(" ", -1)).forEach(this::given);

    assertThat(monitor.current().state()).isEqualTo(Flow.State.DELAYED);
    assertThat(monitor.current().causes()).map(Flow.Cause::code).containsExactly(delay, doubt);
    assertThat(new FlowDiagnostic(monitor, messages).run())
        .map(Finding::message)
        .satisfiesExactly(
            first -> assertThat(first).startsWith("Emails are delayed"),
            second -> assertThat(second).startsWith(doubt.problem()));
  }

  @Test
  void failingTaskClaimsNoDelay() {
    given("task");

    assertThat(ofArrival.observe())
        .filteredOn(Observation::holds)
        .flatMap(each -> List.of(messages.about(each, START, 0), messages.reminder(each)))
        .hasSize(2)
        .allSatisfy(
            text ->
                assertThat(text).asString().contains("background task").doesNotContain("delay"));
    assertThat(new FlowDiagnostic(monitor, messages).run().getFirst().message())
        .startsWith("No delay is known, but a background task fails");
  }

  @ParameterizedTest
  @CsvSource({
    "task, true",
    "orders-task disabled, true",
    "task failing, false",
    "task pause, false",
    "task no-database, false",
    "none, false"
  })
  void supportLearnsWhetherOnlyATaskFails(String faults, boolean expected) {
    Stream.of(faults.split(" ", -1)).forEach(this::given);

    assertThat(JsonMapper.shared().writeValueAsString(monitor.current().withoutCauses()))
        .contains("\"onlyTasksFail\":" + expected);
  }

  @Test
  void doctorSaysThatTheLatestEmailsFailed() {
    given("two-refused");

    assertThat(new FlowDiagnostic(monitor, messages).run().getFirst().message())
        .contains("did not accept");
  }

  @Test
  void operatorsLearnWhyReconciliationFailsButTheChatDoesNot() {
    given("failing");

    assertThat(monitor.current().causes().getFirst().detail()).endsWith("Kafka does not respond");
    assertThat(ofArrival.observe())
        .filteredOn(Observation::holds)
        .extracting(Observation::detail)
        .containsExactly("Kabar cannot detect late or missing events.");
  }

  @Test
  void onlyOperatorsGetTheProvidersText() {
    suspend(SuspensionReason.REFUSED, false);

    assertThat(ofSending.observe().conditions().getFirst().detail())
        .isEqualTo(
            "The provider rejects the account. Waiting emails: 7; the oldest has waited 3 min.");
    assertThat(monitor.current().causes().getFirst().detail())
        .contains(PROVIDERS_TEXT + ". Waiting emails: 7;");
  }

  @ParameterizedTest
  @CsvSource({
    "outage, are delayed, true",
    "outage fallback fallback-failed, are delayed, true",
    "rate-limit, may be delayed, true",
    "outage fallback, go through the fallback provider, false"
  })
  void chatBeginsWithWhatCustomersNotice(String faults, String effect, boolean suspended) {
    Stream.of(faults.split(" ", -1)).forEach(this::given);

    assertThat(ofSending.observe().conditions())
        .filteredOn(Observation::holds)
        .map(each -> messages.about(each, START, 0))
        .singleElement()
        .asString()
        .startsWith("[Kabar] Problem: Customers' emails " + effect)
        .matches(text -> text.contains("suspended") == suspended);
  }

  @Test
  void onlyThePrimaryProviderEndsTheIncidentOfTheFallback() {
    assertThat(ofSending.observe().conditions())
        .extracting(Observation::alert)
        .contains(Alert.FALLBACK_ACTIVE);

    given("outage");

    assertThat(ofSending.observe().conditions())
        .extracting(Observation::alert)
        .doesNotContain(Alert.FALLBACK_ACTIVE);
  }

  @Test
  void noIncidentOfTheOutboxOrOfKafkaEndsUntilKafkaResponds() {
    given("no-kafka");
    when(events.unpublishedFor(any())).thenReturn(Optional.of(new Overdue(0, null)));
    assertThat(ofArrival.observe())
        .extracting(Observation::alert)
        .doesNotContain(Alert.KAFKA_UNAVAILABLE);

    given("unpublished");
    assertThat(ofArrival.observe())
        .extracting(Observation::alert)
        .doesNotContain(Alert.OUTBOX_LATE);

    when(topics.areUnreachable()).thenReturn(false);
    assertThat(ofArrival.observe())
        .filteredOn(each -> each.alert() == Alert.KAFKA_UNAVAILABLE)
        .extracting(Observation::holds)
        .containsExactly(false);
  }

  @Test
  void messagesCountWhatIsDelayed() {
    Stream.of("missing", "unpublished", "late-rows").forEach(this::given);

    assertThat(ofArrival.observe())
        .filteredOn(Observation::holds)
        .extracting(Observation::detail)
        .containsExactly("Missing events: 2.", "Waiting rows: 9.", "Late events: 4.");
  }

  @Test
  void doesNotTakeAnUnreadableOutboxForAnEmptyOne() {
    given("no-grant");

    assertThat(ofArrival.observe())
        .extracting(Observation::alert)
        .doesNotContain(Alert.SHOP_OUTBOX_LATE, Alert.TASK_FAILING);
  }

  @Test
  void openPagesShareOneObservationAndADelayKeepsItsBeginning() {
    given("no-grant");

    for (int second = 0; second < 10; second++) {
      atSecond(second);
      assertThat(monitor.current().since()).isEqualTo(START);
    }

    verify(orders, times(2)).shopOutbox();
    verify(failedCalls, times(2)).inARow(any());
  }

  @Test
  void failingTasksOfBothServicesAreOneAlertWhoseCausesOnlyOperatorsSee() {
    given("task");
    given("orders-task");

    assertThat(ofArrival.observe())
        .filteredOn(Observation::holds)
        .singleElement()
        .returns("Failing tasks: 2.", Observation::detail)
        .extracting(Observation::cause)
        .asString()
        .contains("order-service: No grant.", "notification-service: It was denied.");
    assertThat(JsonMapper.shared().writeValueAsString(withFailingTask())).doesNotContain("grant");
  }

  @Test
  void staleCheckCountsAsUnknown() {
    monitor.refresh();
    assertThat(gauge("flowing")).isOne();

    atSecond(60);

    assertThat(gauge("flowing")).isZero();
    assertThat(gauge("unknown")).isOne();
  }

  private double gauge(String state) {
    return meters.get("notification.flow").tag("state", state).gauge().value();
  }

  private void given(String fault) {
    OrderServiceException unreachable = new OrderServiceException(0, "unreachable");
    switch (fault) {
      case "outage" -> suspend(SuspensionReason.OUTAGE, false);
      case "pause" -> suspend(SuspensionReason.MANUAL, false);
      case "rate-limit" -> suspend(SuspensionReason.THROTTLED, false);
      case "quota" -> suspend(SuspensionReason.THROTTLED, true);
      case "fallback" -> when(routes.activeFallback()).thenReturn(Optional.of(mock(Route.class)));
      case "slow" -> when(primary.isSlow()).thenReturn(true);
      case "fallback-failed" -> when(routes.fallbackFailure()).thenReturn("refused");
      case "overdue" -> when(inbox.overdueFor(any(), anyBoolean())).thenReturn(LATE);
      case "two-refused" ->
          when(failedCalls.inARow(any())).thenReturn(Optional.of(new Overdue(2, EARLIER)));
      case "three-refused" ->
          when(failedCalls.inARow(any())).thenReturn(Optional.of(new Overdue(3, EARLIER)));
      case "send-loop" -> when(loop.failures()).thenReturn(List.of("permission denied"));
      case "listener" -> when(listeners.failures()).thenReturn(List.of("another assignor"));
      case "unverified" -> when(ledger.state()).thenReturn(LedgerState.UNVERIFIED);
      case "missing" -> when(events.missing()).thenReturn(2L);
      case "unread" -> when(events.unreadFor(Flow.LATE_AFTER)).thenReturn(Optional.of(LATE));
      case "unpublished" ->
          when(events.unpublishedFor(Flow.LATE_AFTER)).thenReturn(Optional.of(LATE));
      case "failing" ->
          when(events.reconciliationFailure()).thenReturn(Optional.of("Kafka does not respond"));
      case "task" -> when(tasks.failing()).thenReturn(List.of("It was denied."));
      case "orders-task" -> when(orders.shopOutbox()).thenReturn(withFailingTask());
      case "no-kafka" -> when(topics.areUnreachable()).thenReturn(true);
      case "disabled" -> when(events.areTracked()).thenReturn(false);
      case "late-rows" -> when(orders.shopOutbox()).thenReturn(withFailedRows(true));
      case "no-grant" -> when(orders.shopOutbox()).thenReturn(ShopOutbox.unreadable("no grant"));
      case "timeout" ->
          when(orders.shopOutbox()).thenThrow(new OrderLookupFailed("timeout", false));
      case "no-connection" ->
          when(orders.shopOutbox())
              .thenThrow(
                  new OrderLookupFailed("HTTP 503", false)
                      .initCause(new OrderServiceException(503, "HTTP 503")));
      case "no-orders" -> when(directory.rejectedReports()).thenThrow(unreachable);
      case "no-database" -> when(inbox.pending()).thenThrow(new QueryTimeoutException("timeout"));
      default -> assertThat(fault).isEqualTo("none");
    }
  }

  private void atSecond(int second) {
    when(clock.instant()).thenReturn(START.plusSeconds(second));
  }

  private void suspend(SuspensionReason reason, boolean quota) {
    when(sending.refresh())
        .thenReturn(
            new SendingStatus(
                reason == null ? SendingMode.ACTIVE : SendingMode.SUSPENDED,
                reason,
                EARLIER,
                PROVIDERS_TEXT,
                quota,
                PROVIDERS_TEXT,
                null,
                ManualControl.AUTOMATIC,
                null,
                null,
                Duration.ZERO));
  }

  private static ShopOutbox withFailedRows(boolean late) {
    return new ShopOutbox(
        true, null, 9, 90L, late, 2, 5L, List.of(), null, true, true, null, List.of(), null, null,
        null);
  }

  private static ShopOutbox withFailingTask() {
    return JsonMapper.builder()
        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .build()
        .convertValue(Map.of("failingTasks", List.of("No grant.")), ShopOutbox.class);
  }
}
