package id.kabar.notification.recovery.deliveryreports;

import static id.kabar.notification.provider.bounces.MailboxAction.FAILED;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenOrders;
import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.SeveralInstances;
import id.kabar.notification.operations.maintenance.Pruning;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.ReportKind;
import id.kabar.notification.sending.failure.RepeatPolicy;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.DovecotImap;
import id.kabar.testservers.Postfix;
import id.kabar.testservers.TestKafka;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.JsonNode;

/** A real Postfix accepts every recipient, and bounces into a real Dovecot's mailbox. */
@Tag("slow")
class MailboxReportsIT extends SeveralInstances {

  private static final String BOUNCES = "bounces@toko.example";
  private static final String CUSTOMER = "budi@example.com";
  private static final String OTHER_CUSTOMER = "sari@example.com";
  private static final String REPEATED_BY_SUPPORT = "dewi@example.com";
  private static final String REPEATED_BY_SETTING = "eka@example.com";

  @AutoClose private Postfix postfix;
  @AutoClose private LossyRelay relay;
  @AutoClose private DovecotImap dovecot;
  private final GivenOrders orders = new GivenOrders();
  private ServiceClient operator;
  private MailboxReports mailbox;

  @BeforeAll
  void startService() throws IOException {
    postfix =
        Postfix.start(
            List.of(BOUNCES, CUSTOMER, OTHER_CUSTOMER, REPEATED_BY_SUPPORT, REPEATED_BY_SETTING),
            "smtpd_tls_security_level = none",
            "header_checks = regexp:{ {/^%s/ FILTER error:5.2.2 Mailbox full} }"
                .formatted(LossyRelay.HEADER),
            "smtpd_reject_unlisted_recipient = no",
            "smtpd_sender_restrictions =",
            "virtual_alias_domains =",
            "virtual_alias_maps = inline:{ forwards@example.com=gone@home.example }");
    dovecot = DovecotImap.start(postfix, BOUNCES);
    relay = new LossyRelay(postfix.port());
    TestKafka.shared().createTopic(topic, 1);
    operator =
        start(
            "email.provider=smtp",
            "notification.ledger.closed-dead-letter-retention=7d",
            "email.from=" + Postfix.SENDER,
            "email.smtp.envelope-only=true",
            "email.smtp.max-connections=" + Postfix.CONNECTION_LIMIT,
            "email.bounces.url=imaps://localhost:" + dovecot.tlsPort(),
            "email.bounces.ssl-bundle=ca",
            "spring.ssl.bundle.pem.ca.truststore.certificate=file:" + postfix.certificate(),
            "notification.orders.url=" + orders.url(),
            "spring.mail.host=localhost",
            "spring.mail.port=" + relay.port(),
            "spring.mail.username=" + Postfix.USERNAME,
            "spring.mail.password=" + Postfix.PASSWORD,
            "spring.mail.properties.mail.smtp.from=" + BOUNCES);
    mailbox = instances.getFirst().getBean(MailboxReports.class);
    eventually().until(mailbox::wasPolled); // the next scheduled poll follows in a minute
  }

  @Test
  void bouncedReceiptArrivesOnceAfterACorrection() throws IOException {
    UUID order = orders.paid();
    UUID receipt = pay(order, "budi@exampel.com");

    awaitReport(receipt);
    assertThat(emailOf(order).required("situation").asString()).isEqualTo("ADDRESS_UNKNOWN");
    assertThat(operator.get("/diagnostics").toString()).contains("The mailbox was read.");

    orders.showsCorrection(order, CUSTOMER);
    orders.confirmed(order, CUSTOMER);
    operator
        .call(
            "POST", "/orders/" + order + "/corrections", Map.of("to", CUSTOMER, "sendFailed", true))
        .expect(200);
    eventually().until(() -> postfix.emailsOf(CUSTOMER).size() == 1);

    readFromTheStart();
    assertThat(openDeadLettersOf(receipt)).isEmpty();
    eventually().until(() -> jdbc.sql("select from inbox").query().listOfRows().isEmpty());
    assertThat(postfix.emailsOf(CUSTOMER)).hasSize(1);
  }

  @Test
  void bounceReturnsOnlyTheHeaders() throws IOException {
    var email = GivenRequestedEmail.mime("reset@example.com");
    orders.requested(email);
    orders
        .files()
        .mime(email.eventId, "To: reset@example.com\r\nSubject: Reset\r\n\r\nvalid-link\r\n");
    email.publishTo(OrderPaidRecords.to(topic));

    awaitReport(email.eventId);

    assertThat(postfix.emailsOf(BOUNCES))
        .filteredOn(bounce -> bounce.contains(email.eventId.toString()))
        .singleElement()
        .asString()
        .contains("Subject: Reset")
        .doesNotContain("valid-link");
  }

  @ParameterizedTest
  @CsvSource({REPEATED_BY_SUPPORT + ",", REPEATED_BY_SETTING + ", PT1S"})
  void bounceOfOneOfTwoCopiesInvitesNoThird(String customer, @Nullable Duration retryUnknownAfter) {
    UUID order = orders.paid();
    RepeatPolicy repeats = instances.getFirst().getBean(RepeatPolicy.class);
    ReflectionTestUtils.setField(repeats, "retryUnknownAfter", retryUnknownAfter);
    var reading = (Lock) ReflectionTestUtils.getField(mailbox, "reading");
    UUID receipt;
    reading.lock(); // the repeat precedes the next poll
    try {
      relay.loseNextReply();
      receipt = pay(order, customer);
      if (retryUnknownAfter == null) {
        eventually().until(() -> openDeadLettersOf(receipt).contains("OUTCOME_UNKNOWN"));
        sendAgain(order, receipt, true).expect(200);
      }
      eventually().until(() -> postfix.emailsOf(customer).size() == 1);
      awaitReport(receipt);
    } finally {
      reading.unlock();
      ReflectionTestUtils.setField(repeats, "retryUnknownAfter", null);
    }

    JsonNode email = emailOf(order);
    assertThat(email.required("situation").asString()).isEqualTo("MAILBOX_FULL");
    assertThat(email.required("summary").asString())
        .endsWith("mailbox is full, but another copy may have arrived.");
    assertThat(email.required("actions").toString()).contains("SEND_AGAIN");
    assertThat(sendAgain(order, receipt, false).text()).contains("may-have-arrived");
    assertThat(email.required("mayHaveArrived").asBoolean()).isTrue();
    JsonNode bulk = operator.post("/dead-letters/replay", Map.of("orderId", order));
    assertThat(bulk.required("refusals")).hasToString("{\"OUTCOME_UNKNOWN\":1}");
    assertThat(openDeadLettersOf(receipt)).containsExactly("NOT_SENT_BY_PROVIDER");

    // An email can be sent again only once a minute.
    jdbc.sql("update replay_request set at = at - interval '2 minutes'").update();
    sendAgain(order, receipt, true).expect(200);
    assertThat(openDeadLettersOf(receipt)).isEmpty();
    String resendOfOrder = "select event_id from resend where order_id = ?";
    awaitSent(List.of(jdbc.sql(resendOfOrder).param(order).query(UUID.class).single()));
  }

  private ServiceClient.Response sendAgain(UUID order, UUID email, boolean acceptDuplicate) {
    return operator.call(
        "POST",
        "/orders/" + order + "/emails/" + email + "/send-again",
        Map.of("key", UUID.randomUUID(), "acceptDuplicate", acceptDuplicate));
  }

  @Test
  void handledBounceStaysClosedWhenItIsReadAgain() {
    UUID order = orders.paid();
    UUID receipt = pay(order, "typo@example.com");
    awaitReport(receipt);
    operator
        .call("POST", "/orders/" + order + "/emails/" + receipt + "/handled", Map.of())
        .expect(200);

    readFromTheStart();

    assertThat(openDeadLettersOf(receipt)).isEmpty();
    assertThat(reportsOf(receipt)).containsExactly("BOUNCED");
  }

  @ParameterizedTest
  @ValueSource(strings = {"open", "handled", "discarded", "sent-again", "erased", "restored"})
  void bounceThatIsReadAgainChangesNothingBeforeOrAfterPruning(String state) {
    UUID order = orders.paid();
    UUID receipt = pay(order, OTHER_CUSTOMER);
    awaitSent(List.of(receipt));
    String backdate =
        """
        update processed_event
        set sent_at = now() - interval '29 days', created_at = now() - interval '29 days'
        where event_id = ?
        """;
    jdbc.sql(backdate).param(receipt).update();
    var bounce =
        FAILED.report(receipt, Instant.now().minus(Duration.ofDays(28)), ReportKind.BOUNCED, "");
    mailbox.add(bounce);
    assertThat(openDeadLettersOf(receipt)).containsExactly("BOUNCED");
    reach(state, order, receipt);

    assertChangesNothing(bounce);

    jdbc.sql("update dead_letter set settled_at = ? where event_id = ? and state <> 'OPEN'")
        .params(Timestamp.from(bounce.at().plusSeconds(60)), receipt)
        .update();
    instances.getFirst().getBean(Pruning.class).pruneDeadLetters();
    assertThat(
            jdbc.sql("select from dead_letter where event_id = ?")
                .param(receipt)
                .query()
                .listOfRows())
        .hasSize(List.of("open", "restored").contains(state) ? 1 : 0);
    assertChangesNothing(bounce);

    jdbc.sql("delete from processed_event where event_id = ?").param(receipt).update();
    assertChangesNothing(bounce);
  }

  private void reach(String state, UUID order, UUID receipt) {
    switch (state) {
      case "handled" ->
          operator
              .call("POST", "/orders/" + order + "/emails/" + receipt + "/handled", Map.of())
              .expect(200);
      case "discarded" ->
          operator.post("/dead-letters/discard", Map.of("orderId", order, "reason", "Test"));
      case "sent-again" -> {
        sendAgain(order, receipt, true).expect(200);
        String resendOfOrder = "select event_id from resend where order_id = ?";
        awaitSent(List.of(jdbc.sql(resendOfOrder).param(order).query(UUID.class).single()));
      }
      case "erased" ->
          operator.post(
              "/erasures",
              Map.of("addresses", List.of("erased@example.com"), "orders", List.of(order)));
      case "restored" -> {
        restoreLoses(receipt, "finished_email");
        jdbc.sql("insert into restored_outcome values (?, 'sent')").param(receipt).update();
        assertThat(openDeadLettersOf(receipt)).isEmpty();
      }
      default -> assertThat(state).isEqualTo("open");
    }
  }

  /** No write means no dead letter, and so no alert, and no outcome for the shop. */
  private void assertChangesNothing(DeliveryReport bounce) {
    var service = instances.getFirst();
    service.getBean(DeliveryReports.class).pruneUnmatched(Duration.ofHours(25));
    var transaction = new TransactionTemplate(service.getBean(PlatformTransactionManager.class));
    JdbcClient database = service.getBean(JdbcClient.class);
    String written =
        """
        select coalesce(sum(n_tup_ins + n_tup_upd + n_tup_del), 0) from pg_stat_xact_user_tables
        where relname <> 'delivery_report'
        """;
    var reading = (Lock) ReflectionTestUtils.getField(mailbox, "reading");
    reading.lock(); // a scheduled poll could count another test's bounce
    try {
      List<Double> counted = reportCounters();
      transaction.executeWithoutResult(
          _ -> {
            long before = database.sql(written).query(Long.class).single();
            mailbox.add(bounce);
            assertThat(database.sql(written).query(Long.class).single()).isEqualTo(before);
          });
      assertThat(reportCounters()).isEqualTo(counted);
    } finally {
      reading.unlock();
    }
  }

  private List<Double> reportCounters() {
    MeterRegistry meters = instances.getFirst().getBean(MeterRegistry.class);
    return List.of(
        meters.counter("notification.reports", "kind", "bounced").count(),
        meters.counter("notification.reports.ignored").count());
  }

  @Test
  void mimeMessageBouncesForARecipientThatItsHeadersDoNotName() {
    var email = GivenRequestedEmail.mime("hidden@example.com");
    orders.requested(email);
    orders.files().mime(email.eventId, "To: ani@example.com\r\nSubject: Halo\r\n\r\nHalo\r\n");
    email.publishTo(OrderPaidRecords.to(topic));

    awaitReport(email.eventId);

    assertThat(openDeadLettersOf(email.eventId)).containsExactly("BOUNCED");
  }

  @Test
  void addressOutsideAsciiBounces() {
    UUID receipt = pay(orders.paid(), "saša@example.com");

    awaitReport(receipt);

    assertThat(openDeadLettersOf(receipt)).containsExactly("BOUNCED");
  }

  @Test
  void failureAfterForwardingDoesNotBlameTheAddress() {
    UUID order = orders.paid();
    UUID receipt = pay(order, "forwards@example.com");

    awaitReport(receipt);

    assertThat(openDeadLettersOf(receipt)).isEmpty();
    assertThat(emailOf(order).required("summary").asString()).contains("may have arrived");
  }

  @Test
  void bounceFromBeforeARestoreIsShownAndInvitesNoSecondEmail() {
    UUID order = orders.paid();
    UUID receipt = pay(order, "lost@example.com");
    awaitReport(receipt);
    restoreLoses(receipt, "delivery_report", "dead_letter");

    readFromTheStart();

    assertThat(openDeadLettersOf(receipt)).containsExactly("BOUNCED");
    assertThat(emailOf(order).required("summary").asString())
        .isEqualTo("This address does not exist, but another copy may have arrived.");
    assertThat(emailOf(order).required("mayHaveArrived").asBoolean()).isTrue();
    assertThat(sendAgain(order, receipt, false).text()).contains("may-have-arrived");
    assertThat(operator.post("/dead-letters/replay", Map.of("orderId", order)).required("refusals"))
        .hasToString("{\"OUTCOME_UNKNOWN\":1}");
    orders.showsCorrection(order, "found@example.com");
    orders.confirmed(order, "found@example.com");
    var correction = Map.of("to", "found@example.com", "sendFailed", true);
    operator.call("POST", "/orders/" + order + "/corrections", correction).expect(200);
    assertThat(jdbc.sql("select from resend where order_id = ?").param(order).query().listOfRows())
        .isEmpty();

    operator
        .call("POST", "/orders/" + order + "/emails/" + receipt + "/handled", Map.of())
        .expect(200);
    assertThat(emailOf(order).required("summary").asString()).contains("marked as handled");
    assertThat(sendAgain(order, receipt, false).text()).contains("may-have-arrived");
    sendAgain(order, receipt, true).expect(200);
    String resendOfOrder = "select event_id from resend where order_id = ?";
    awaitSent(List.of(jdbc.sql(resendOfOrder).param(order).query(UUID.class).single()));
  }

  @Test
  void bounceThatTheShopsTableHasResolvedStaysClosedWhenItIsReadAgain() {
    UUID order = orders.paid();
    UUID receipt = pay(order, "resent@example.com");
    awaitReport(receipt);
    restoreLoses(receipt, "finished_email");
    jdbc.sql("insert into restored_outcome values (?, 'sent')").param(receipt).update();

    readFromTheStart();

    assertThat(openDeadLettersOf(receipt)).isEmpty();
    assertThat(emailOf(order).required("situation").asString()).isEqualTo("SENT");

    mailbox.add(FAILED.report(receipt, Instant.now().plusSeconds(5), ReportKind.BOUNCED, ""));
    assertThat(openDeadLettersOf(receipt)).as("a new bounce").containsExactly("BOUNCED");
  }

  @Test
  void bounceDuringTheOutageIsShownIfOnlyTheShopsTableKnowsOfTheSend() {
    UUID receipt = UUID.randomUUID();
    restoreLoses(receipt);
    jdbc.sql(
            """
            select add_to_ledger(?, gen_random_uuid(), 'id.kabar.OrderPaid.v1',
                                 occurred_at => now() - interval '2 hours', failed_at => now())
            """)
        .param(receipt)
        .query()
        .singleRow();
    jdbc.sql("insert into restored_outcome values (?, 'sent')").param(receipt).update();
    Instant now = Instant.now();

    mailbox.add(FAILED.report(receipt, now.minus(Duration.ofHours(3)), ReportKind.BOUNCED, ""));
    assertThat(openDeadLettersOf(receipt)).as("before its event").isEmpty();

    mailbox.add(FAILED.report(receipt, now.minus(Duration.ofHours(1)), ReportKind.BOUNCED, ""));
    assertThat(openDeadLettersOf(receipt)).containsExactly("BOUNCED");
  }

  private void restoreLoses(UUID email, String... tables) {
    for (String table : tables) {
      jdbc.sql("delete from " + table + " where event_id = ?").param(email).update();
    }
    jdbc.sql("update ledger_checkpoint set restore_declared_at = now(), lost_until = now()")
        .update();
  }

  @AfterEach
  void forgetRestore() {
    jdbc.sql("update ledger_checkpoint set restore_declared_at = null, lost_until = null").update();
  }

  @Test
  void bounceThatIsReadLateSaysNothingAboutALaterAttempt() {
    UUID receipt = pay(orders.paid(), OTHER_CUSTOMER);
    awaitSent(List.of(receipt));
    Instant now = Instant.now();

    mailbox.add(FAILED.report(receipt, now.minus(Duration.ofHours(1)), ReportKind.BOUNCED, ""));
    assertThat(openDeadLettersOf(receipt)).isEmpty();

    // The mail server's clock may be a little behind.
    mailbox.add(FAILED.report(receipt, now.minus(Duration.ofMinutes(2)), ReportKind.BOUNCED, ""));
    assertThat(openDeadLettersOf(receipt)).containsExactly("BOUNCED");
  }

  private UUID pay(UUID order, String address) {
    return OrderPaidRecords.to(topic).paidBy(address, order);
  }

  private void awaitReport(UUID email) {
    awaitSent(List.of(email));
    eventually()
        .until(
            () -> {
              mailbox.poll();
              return !reportsOf(email).isEmpty();
            });
  }

  /** As after a restart, or on a second instance. */
  private void readFromTheStart() {
    ReflectionTestUtils.setField(mailbox, "ledgerServer", "");
    mailbox.poll();
    assertThat(mailbox.failure()).isEmpty();
  }

  private JsonNode emailOf(UUID order) {
    return operator.get("/orders/" + order).required("emails").valueStream().toList().getLast();
  }

  private List<String> reportsOf(UUID email) {
    return jdbc.sql("select kind from delivery_report where event_id = ?")
        .param(email)
        .query(String.class)
        .list();
  }

  private List<String> openDeadLettersOf(UUID email) {
    return jdbc.sql("select cause from dead_letter where event_id = ? and state = 'OPEN'")
        .param(email)
        .query(String.class)
        .list();
  }
}
