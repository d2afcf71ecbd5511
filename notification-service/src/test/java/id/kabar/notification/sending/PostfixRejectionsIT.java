package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenOrders;
import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.SeveralInstances;
import id.kabar.notification.status.Situation;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.Postfix;
import id.kabar.testservers.TestKafka;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A real Postfix rejects single recipients with replies that could also concern the account. */
@Tag("slow")
class PostfixRejectionsIT extends SeveralInstances {

  private static final String CUSTOMER = "budi@example.com";

  @AutoClose private Postfix postfix;
  private ServiceClient operator;
  private final GivenOrders orders = new GivenOrders();

  /** A scheduled probe comes too late for these tests. */
  @BeforeAll
  void startService() throws IOException {
    postfix =
        Postfix.start(
            List.of(CUSTOMER),
            "header_checks = regexp:{ {/^From:.*(billing@|Blocked)/ REJECT From address is not verified}, {/^Reply-To:.*ani\\./ REJECT Invalid Reply-To} }",
            "smtpd_recipient_restrictions = check_recipient_access regexp:{"
                + " {/^typo/ 550 5.7.1 Access denied}, {/^full/ 552 Account is over quota},"
                + " {/^stuffed/ 552 5.2.2 Over quota} }");
    TestKafka.shared().createTopic(topic, 1);
    operator =
        start(
            "email.provider=smtp",
            "email.allowed-senders=@toko.example",
            "notification.orders.url=" + orders.url(),
            "email.from=" + Postfix.SENDER,
            "email.smtp.max-connections=" + Postfix.CONNECTION_LIMIT,
            "spring.mail.host=localhost",
            "spring.mail.port=" + postfix.port(),
            "spring.mail.username=" + Postfix.USERNAME,
            "spring.mail.password=" + Postfix.PASSWORD,
            "notification.listener.backoff=200ms",
            "resilience4j.circuitbreaker.instances.email.wait-duration-in-open-state=5m");
  }

  @Test
  void mistypedAddressesDoNotDelayTheNextCustomer() {
    List<UUID> mistyped = IntStream.range(0, 10).mapToObj(i -> paidBy("typo" + i)).toList();
    eventually().until(() -> mistyped.stream().allMatch(this::wasTried));
    assertThat(operator.get("/provider").path("refusal").asString()).contains("Access denied");

    awaitSent(List.of(paidBy("budi")));

    eventually().until(() -> mistyped.stream().allMatch(this::isRejected));
    assertThat(operator.get("/provider").path("gate").asString()).isEqualTo("OPEN");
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

  private boolean wasTried(UUID event) {
    return jdbc.sql("select exists (select from attempt where event_id = ?)")
        .param(event)
        .query(Boolean.class)
        .single();
  }

  private boolean isRejected(UUID event) {
    return jdbc.sql(
            "select exists (select from dead_letter where event_id = ? and state = 'OPEN' and cause = 'REJECTED')")
        .param(event)
        .query(Boolean.class)
        .single();
  }

  private UUID paidBy(String name) {
    UUID event = UUID.randomUUID();
    String json =
        OrderPaidRecords.json(event, UUID.randomUUID())
            .replace(OrderPaidRecords.ADDRESS, name + "@example.com");
    OrderPaidRecords.to(topic).value(name, json, "id.kabar.OrderPaid.v1");
    return event;
  }
}
