package id.kabar.notification.operations.support;

import static id.kabar.notification.OrderPaidRecords.ADDRESS;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.RunningService;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Exceptions, paths and the names of settings reach operators, but not support staff. */
@Tag("slow")
class TechnicalCausesIT extends RunningService {

  private final UUID event = UUID.randomUUID();
  private final UUID order = ORDERS.paid();

  @AfterEach
  void removeFailures() {
    ORDERS.directory().reset();
    jdbc.sql("delete from resend; delete from dead_letter where order_id = ?")
        .param(order)
        .update();
  }

  @Test
  void outageOfOrderService() {
    sendReceipt();
    ORDERS.directory().fails();
    ORDERS.failsForEventsOf(order);

    assertOnlyOperatorsRead("HTTP 503", "/emails", null);
    assertOnlyOperatorsRead("HTTP 503", "/search?q=INV", null);
    assertOnlyOperatorsRead("HTTP 500", "/orders/" + order, null);
    assertOnlyOperatorsRead("HTTP 500", pathOf(event) + "/preview", null);
    assertOnlyOperatorsRead("HTTP 500", pathOf(event) + "/send-again", newKey());
    assertOnlyOperatorsRead("HTTP 500", "/orders/" + order + "/corrections", correction());
  }

  @Test
  void missingScope() {
    ORDERS.forbidsPostsTo("/orders/" + order + "/corrections");
    ORDERS.forbidsPostsTo("/rejected-reports/77/handled");

    assertOnlyOperatorsRead("orders:correct", "/orders/" + order + "/corrections", correction());
    assertOnlyOperatorsRead("orders:correct", "/rejected-reports/77/handled", Map.of());
  }

  @Test
  void missingTemplate() {
    GivenRequestedEmail email = GivenRequestedEmail.ofOrder(order, "misspelt", "k", ADDRESS);
    ORDERS.requested(email);
    email.publishTo(records());
    awaitDeadLetter(email.eventId, "OPEN UNEXPECTED");
    String folder = TEMPLATES.getFileName().toString();

    assertOnlyOperatorsRead(folder, "/orders/" + order, null);
    assertOnlyOperatorsRead(folder, pathOf(email.eventId) + "/preview", null);
  }

  @Test
  void stepsOfASentEmail() {
    sendReceipt();
    jdbc.sql(
            """
            update processed_event set warnings = 'see /etc/kabar', sender_replaced = true where event_id = :id;
            insert into attempt (event_id, number, at, cause, detail, outcome_unknown)
            values (:id, 1, now(), 'PROVIDER_UNAVAILABLE', 'java.net.ConnectException', false),
                   (:id, 2, now(), 'REJECTED', 'HTTP 404; check email.url', false),
                   (:id, 3, now(), 'REJECTED', 'SMTP 452 4.2.2 Over quota', false)
            """)
        .param("id", event)
        .update();

    for (String cause : new String[] {"/etc", "allowed-senders", "Exception", "email.url"}) {
      assertOnlyOperatorsRead(cause, "/orders/" + order, null);
    }
    assertThat(textFor("agent", "/orders/" + order, null))
        .contains("Over quota", "sender replaced", "warning");
  }

  @Test
  void limitOfResends() {
    sendReceipt();
    jdbc.sql(
            "insert into resend select gen_random_uuid(), ?, now(), 'o', 'r', 'x', gen_random_uuid() from generate_series(1, 100)")
        .param(UUID.randomUUID())
        .update();

    assertOnlyOperatorsRead(
        "notification.resend.per-hour", pathOf(event) + "/send-again", newKey());
  }

  @Test
  void errorOfTheDatabase() {
    sendReceipt();
    jdbc.sql("alter table resend add constraint broken check (false) not valid").update();
    try {
      assertOnlyOperatorsRead("SQL state", pathOf(event) + "/send-again", newKey());
    } finally {
      jdbc.sql("alter table resend drop constraint broken").update();
    }
  }

  private void sendReceipt() {
    records().paid(event, order);
    awaitSent(event);
  }

  private String pathOf(UUID email) {
    return "/orders/" + order + "/emails/" + email;
  }

  private static Object newKey() {
    return Map.of("key", UUID.randomUUID());
  }

  private static Object correction() {
    return Map.of("to", "siti@neu.example", "sendFailed", true);
  }

  private void assertOnlyOperatorsRead(String cause, String path, Object body) {
    assertThat(textFor("operator", path, body)).as(path).contains(cause);
    assertThat(textFor("agent", path, body)).as(path).doesNotContain(cause);
  }

  private String textFor(String account, String path, Object body) {
    return anonymous().as(account, "secret").call(body == null ? "GET" : "POST", path, body).text();
  }
}
