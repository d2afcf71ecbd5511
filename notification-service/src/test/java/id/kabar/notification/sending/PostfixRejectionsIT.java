package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenOrders;
import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.SeveralInstances;
import id.kabar.notification.provider.Meaning;
import id.kabar.notification.provider.Reply;
import id.kabar.notification.status.Situation;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.OnlyInProof;
import id.kabar.testservers.Postfix;
import id.kabar.testservers.TestKafka;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Postfix rejects emails with replies that may concern one recipient or the account. */
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    except = "mistypedAddressesDoNotDelayTheNextCustomer",
    coveredBy = {"PostfixIT", "FailurePolicyIT"})
class PostfixRejectionsIT extends SeveralInstances {

  private static final String CUSTOMER = "budi@example.com";

  private static final List<String> BACKLOG =
      IntStream.range(0, 18).mapToObj(i -> "customer" + i + "@example.com").toList();

  @AutoClose private Postfix postfix;
  @AutoClose private SendingLimit limit;
  private ServiceClient operator;
  private final GivenOrders orders = new GivenOrders();

  /** A scheduled probe comes too late for these tests. */
  @BeforeAll
  void startService() throws IOException {
    limit = new SendingLimit();
    postfix =
        Postfix.start(
            Stream.concat(Stream.of(CUSTOMER), BACKLOG.stream()).toList(),
            "smtpd_end_of_data_restrictions = " + limit.restriction(),
            "recipient_delimiter = +",
            "smtpd_client_connection_count_limit = 20",
            "header_checks = regexp:{ {/^From:.*(billing@|Blocked)/ REJECT From address is not verified}, {/^Reply-To:.*ani\\./ REJECT Invalid Reply-To} }",
            "smtpd_recipient_restrictions = check_recipient_access regexp:{"
                + " {/^typo/ 550 5.7.1 Access denied}, {/^full/ 552 Account is over quota},"
                + " {/^stuffed/ 552 5.2.2 Over quota} }");
    TestKafka.shared().createTopic(topic, 1);
    operator = startInstance(Postfix.PASSWORD);
  }

  @BeforeEach
  void forgetEarlierRefusals() {
    jdbc.sql("delete from failed_call").update();
    limit.beginPeriod(Integer.MAX_VALUE);
  }

  private ServiceClient startInstance(String password) {
    return start(
        "email.provider=smtp",
        "email.allowed-senders=@toko.example",
        "notification.orders.url=" + orders.url(),
        "email.from=" + Postfix.SENDER,
        "email.smtp.max-connections=" + Postfix.CONNECTION_LIMIT,
        "spring.mail.host=localhost",
        "spring.mail.port=" + postfix.port(),
        "spring.mail.username=" + Postfix.USERNAME,
        "spring.mail.password=" + password,
        "notification.listener.backoff=200ms",
        "resilience4j.circuitbreaker.instances.email.wait-duration-in-open-state=5m");
  }

  @Test
  void mistypedAddressesDoNotDelayTheNextCustomer() {
    List<UUID> mistyped = IntStream.range(0, 10).mapToObj(i -> paidBy("typo" + i)).toList();
    eventually().until(() -> mistyped.stream().allMatch(this::wasTried));
    assertThat(operator.get("/provider").path("refusal").asString()).contains("Access denied");

    awaitSent(List.of(paidBy("budi")));

    eventually().until(() -> mistyped.stream().allMatch(this::isPaused));
    assertThat(operator.get("/provider").path("gate").asString()).isEqualTo("OPEN");

    jdbc.sql("update failed_call set shared_at = shared_at - interval '26 hours'").update();
    endPauses();
    eventually().until(() -> mistyped.stream().allMatch(this::isRejected));
    assertThat(operator.get("/provider").path("gate").asString()).isEqualTo("OPEN");
  }

  @Test
  void supportSeesWhyAnEmailWaitsAndACorrectionSendsItAtOnce() {
    UUID order = orders.paid();
    UUID receipt = OrderPaidRecords.to(topic).paidBy("typo-a@example.com", order);
    GivenRequestedEmail message = message("typo-b@example.com", "Halo", false);
    UUID third = paidBy("typo-c");
    GivenRequestedEmail fourth = message("typo-d@example.com", "Halo", false);
    List<UUID> mistyped = List.of(receipt, message.eventId, third, fourth.eventId);
    eventually().until(() -> mistyped.stream().allMatch(this::wasTried));
    awaitSent(List.of(paidBy("budi")));
    eventually().until(() -> mistyped.stream().allMatch(this::isPaused));
    jdbc.sql("update inbox set due_at = now() + interval '1 hour'").update();
    assertThat(operator.get("/orders/" + order).at("/emails/0").toString())
        .contains("refused several recipients", "CORRECT_ADDRESS");
    assertThat(operator.get("/provider").required("refused").asInt()).isEqualTo(4);
    assertThat(operator.get("/emails?refused=true").required("emails"))
        .map(each -> UUID.fromString(each.required("id").asString()))
        .containsExactlyInAnyOrderElementsOf(mistyped);
    assertThat(operator.get("/emails?refused=true&kind=receipt").required("emails")).hasSize(2);

    orders.confirmed(order, CUSTOMER);
    UUID resend = UUID.randomUUID();
    operator
        .call(
            "POST",
            "/orders/" + message.id + "/emails/" + message.eventId + "/send-again",
            Map.of("key", resend, "to", CUSTOMER))
        .expect(200);
    UUID byCli = UUID.randomUUID();
    operator
        .call(
            "POST",
            "/orders/" + fourth.id + "/emails",
            Map.of("key", byCli, "to", CUSTOMER, "reason", "typo"))
        .expect(200);

    awaitSent(List.of(receipt, resend, byCli));
    assertThat(List.of(message.eventId, fourth.eventId)).noneMatch(this::isRejected);
    operator
        .call("POST", "/waiting-emails/" + third + "/discard", Map.of("reason", "typo"))
        .expect(200);
    assertThat(operator.get("/provider").path("waiting").asInt()).isZero();
  }

  @Test
  void rollingLimitInUnknownWordsCostsNoEmail() throws IOException {
    assertThat(new Reply(SendingLimit.REPLY).meaning()).isEqualTo(Meaning.UNEXPLAINED);
    startInstance(Postfix.PASSWORD);
    limit.beginPeriod(0);
    List<UUID> good = new ArrayList<>();
    List<UUID> unknown = new ArrayList<>();
    for (String subject : List.of("Plenty", "Parcels", "Already")) { // each masks another word
      for (int i = 0; i < 5; i++) {
        good.add(message(BACKLOG.get(good.size()), subject, true).eventId);
      }
      unknown.add(paidBy("nobody-" + subject));
    }
    eventually().until(() -> good.stream().allMatch(this::wasTried));

    for (int period = 1; period <= 4; period++) {
      if (period == 2) {
        instances.removeLast().close();
        startInstance(Postfix.PASSWORD);
      }
      limit.beginPeriod(5);
      endPauses();
      long expected = Math.min(5 * period, BACKLOG.size());
      eventually()
          .until(
              () -> {
                allowProbe();
                return good.stream().filter(this::isSent).count() == expected
                    && good.stream().allMatch(each -> isSent(each) || isPaused(each));
              });
      if (good.size() < BACKLOG.size()) {
        good.add(OrderPaidRecords.to(topic).paidBy(BACKLOG.get(good.size()), UUID.randomUUID()));
        eventually().until(() -> wasTried(good.getLast()));
      }
    }

    instances.removeLast().close();
    for (String customer : BACKLOG) {
      assertThat(eventually().until(() -> postfix.emailsOf(customer), all -> !all.isEmpty()))
          .hasSize(1);
    }
    assertThat(unknown).allMatch(this::isRejected);
    assertThat(good).noneMatch(this::isRejected);
    assertThat(operator.get("/provider").path("waiting").asInt()).isZero();
  }

  @Test
  void changedPasswordIsTriedAgainAtOnceOnlyAfterResumeOrARestart() throws IOException {
    instances.removeLast().close();
    operator = startInstance("changed");
    UUID event = paidBy("budi");
    eventually().until(() -> failedLogins() == 1 && wasTried(event));
    assertThat(
            jdbc.sql("select shut_until - outage_since from provider").query(String.class).single())
        .isEqualTo("00:01:00");
    jdbc.sql(
            "update provider set shut_until = now() + interval '5 min', outage_since = now() - interval '1 min'")
        .update();

    operator.call("POST", "/provider/resume", Map.of("reason", "try again")).expect(200);
    eventually().until(() -> failedLogins() == 2);

    instances.removeLast().close();
    jdbc.sql("update provider set shut_until = now() + interval '5 min'")
        .update(); // as after a crash
    operator = startInstance(Postfix.PASSWORD);
    awaitSent(List.of(event));
    assertThat(failedLogins()).isEqualTo(2);
  }

  @Test
  void oneRecipientOverQuotaIsADeadLetterAndPausesNothing() {
    awaitSent(List.of(paidBy("budi")));

    UUID full = paidBy("full");

    eventually().until(() -> isRejected(full));
    assertThat(operator.get("/provider").path("gate").asString()).isEqualTo("OPEN");
  }

  @Test
  void tellsAMissingMailboxFromAFullOneAndGuessesNeither() {
    Map<UUID, Situation> expected =
        Map.of(
            paidBy("nobody"),
            Situation.ADDRESS_UNKNOWN,
            paidBy("stuffed"),
            Situation.MAILBOX_FULL,
            paidBy("typo"),
            Situation.UNDELIVERED);
    awaitSent(List.of(paidBy("budi")));
    eventually().until(() -> expected.keySet().stream().allMatch(this::isRejected));

    expected.forEach(
        (event, situation) -> {
          UUID order =
              jdbc.sql("select order_id from dead_letter where event_id = ?")
                  .param(event)
                  .query(UUID.class)
                  .single();
          assertThat(operator.get("/orders/" + order).at("/emails/0/situation").asString())
              .isEqualTo(situation.name());
        });
  }

  @ParameterizedTest
  @CsvSource({
    "From: sales@toko.example, 'From: sales@toko.example', 0",
    "From: Billing <billing@toko.example>, 'From: Billing <no-reply@toko.example>', 1",
    "From: Blocked <billing@toko.example>, 'From: no-reply@toko.example', 2",
    "From: ani.@example.com, 'X-Original-Reply-To: \"ani.\"@example.com', 1"
  })
  void rejectedSenderOfAMessageIsReplacedAndPausesNothing(
      String written, String delivered, int rejections) {
    awaitSent(List.of(paidBy("budi")));
    var email = GivenRequestedEmail.mime(CUSTOMER);
    orders.files().mime(email.eventId, written + "\r\n\r\nHalo\r\n");

    email.publishTo(OrderPaidRecords.to(topic));

    awaitSent(List.of(email.eventId));
    eventually()
        .untilAsserted(
            () ->
                assertThat(postfix.emailsOf(CUSTOMER))
                    .filteredOn(it -> it.contains(email.eventId.toString()))
                    .singleElement()
                    .asString()
                    .contains(delivered));
    assertThat(
            jdbc.sql("select cause from attempt where event_id = ?")
                .param(email.eventId)
                .query(String.class)
                .list())
        .isEqualTo(Collections.nCopies(rejections, "REJECTED"));
  }

  @Test
  void senderIsAlsoReplacedAfterPostalsReply() {
    awaitSent(List.of(paidBy("budi")));
    limit.rejectOnce("530 From/Sender name is not valid");
    var email = GivenRequestedEmail.mime(CUSTOMER);
    orders.files().mime(email.eventId, "From: sales@toko.example\r\n\r\nHalo\r\n");

    email.publishTo(OrderPaidRecords.to(topic));

    awaitSent(List.of(email.eventId));
    assertThat(exists(email.eventId, "processed_event where sender_form <> 'OWN'")).isTrue();
  }

  @Test
  void anotherInstanceKeepsThePauseWhenItProbesWithPrivateEmails() {
    awaitSent(List.of(paidBy("budi")));
    limit.beginPeriod(0);
    List<UUID> emails = new ArrayList<>();
    for (String subject : List.of("Plenty", "Parcels", "Already")) { // each masks another word
      emails.add(message("budi+" + subject + "@example.com", subject, true).eventId);
    }
    eventually().until(() -> emails.stream().allMatch(this::wasTried) && pausesForMinutes());
    eventually().until(() -> emails.stream().noneMatch(this::isRejected));
    instances.removeLast().close();
    endPauses();
    // The email whose masked reply is stored would be recognized by that text.
    jdbc.sql(
            """
    update inbox set due_at = now() + interval '10 min'
    where event_id in (select event_id from processed_event where last_failure = (select refusal from provider))
    """)
        .update();
    // The first probe's mark expires, and the second is compared with that call.
    jdbc.sql("update failed_call set shared_at = shared_at - interval '26 hours'").update();
    long before = failedAttempts();

    operator = startInstance(Postfix.PASSWORD); // a start ends the pause

    eventually().until(() -> failedAttempts() > before && pausesForMinutes());
    allowProbe();
    eventually().until(() -> failedAttempts() > before + 1 && pausesForMinutes());
    assertThat(emails).noneMatch(this::isRejected);
    long probes = failedAttempts() - before;
    limit.beginPeriod(Integer.MAX_VALUE);
    endPauses();
    allowProbe();
    awaitSent(emails);
    assertThat(probes).isEqualTo(2);
  }

  private boolean pausesForMinutes() {
    return jdbc.sql("select (shut_until > now() + interval '4 min') is true from provider")
        .query(Boolean.class)
        .single();
  }

  private long failedAttempts() {
    return jdbc.sql("select count(*) from attempt").query(Long.class).single();
  }

  private long failedLogins() throws IOException {
    return postfix
        .log()
        .lines()
        .filter(line -> line.matches(".*SASL \\S+ authentication failed.*"))
        .count();
  }

  private void allowProbe() {
    jdbc.sql("update provider set shut_until = now() where untried_probe_at is not null").update();
  }

  private void endPauses() {
    jdbc.sql(
            "update inbox set due_at = now() where event_id in (select event_id from inbox for update skip locked)")
        .update();
  }

  private boolean wasTried(UUID event) {
    return exists(event, "attempt where true");
  }

  private boolean isSent(UUID event) {
    return exists(event, "processed_event where state = 'SENT'");
  }

  private boolean isPaused(UUID event) {
    return exists(
        event,
        "inbox join processed_event using (event_id) where state = 'UNSENT' and due_at >= last_failed_at + interval '1 minute'");
  }

  private boolean isRejected(UUID event) {
    return exists(event, "dead_letter where state = 'OPEN' and cause = 'REJECTED'");
  }

  private boolean exists(UUID event, String rows) {
    return jdbc.sql("select exists (select from " + rows + " and event_id = ?)")
        .param(event)
        .query(Boolean.class)
        .single();
  }

  private GivenRequestedEmail message(String to, String subject, boolean isPrivate) {
    var email = GivenRequestedEmail.mime(to);
    email.event.put("private", isPrivate);
    orders.requested(email);
    orders.files().mime(email.eventId, "Subject: " + subject + "\r\n\r\nHalo\r\n");
    email.publishTo(OrderPaidRecords.to(topic));
    return email;
  }

  private UUID paidBy(String name) {
    return OrderPaidRecords.to(topic).paidBy(name + "@example.com", UUID.randomUUID());
  }
}
