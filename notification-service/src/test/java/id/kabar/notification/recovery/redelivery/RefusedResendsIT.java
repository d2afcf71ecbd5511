package id.kabar.notification.recovery.redelivery;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.GivenRequestedEmail;
import id.kabar.notification.RunningService;
import id.kabar.notification.store.GivenRefusals;
import id.kabar.serviceclient.ServiceClient.Response;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A refused email without an order has been redirected once, and that resend is waiting. */
@Tag("slow")
@Tag("sql")
class RefusedResendsIT extends RunningService {

  private final GivenRequestedEmail email = GivenRequestedEmail.standalone("k" + UUID.randomUUID());
  private final UUID first = UUID.randomUUID();
  private final UUID second = UUID.randomUUID();

  @BeforeEach
  void redirectARefusedEmail() throws IOException {
    GivenRequestedEmail.withLowStock(TEMPLATES);
    get("/email/preview?kind=low-stock"); // reloads the templates
    suspendSending();
    ORDERS.requested(email);
    email.publishTo(records());
    eventually().until(() -> waiting().contains(email.eventId));
    GivenRefusals.mark(jdbc, email.eventId);
    redirect(first).expect(200);
  }

  @AfterEach
  void removeWaitingEmails() {
    jdbc.sql("delete from inbox where order_id = ?").param(email.id).update();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void secondRedirectReplacesTheFirst(boolean firstWasRefused) {
    if (firstWasRefused) {
      GivenRefusals.mark(jdbc, first);
    }

    redirect(second).expect(200);

    assertThat(waiting()).containsExactly(second);
    assertThat(deadLetterOf(first)).startsWith("DISCARDED");
    activateSending();
    awaitSent(second);
    assertThat(PROVIDER.callsFor(first)).isZero();
  }

  @Test
  void emailMayBeNamedByTheIdOfItsRequest() {
    GivenRefusals.mark(jdbc, first);
    ageResends();

    resend(Map.of("key", second, "email", email.id, "to", "b@example.com", "reason", "typo"))
        .expect(200);

    assertThat(waiting()).containsExactly(second);
  }

  @Test
  void repeatedRequestStopsNothing() {
    GivenRefusals.mark(jdbc, first);

    redirect(first).expect(200);

    assertThat(waiting()).containsExactly(first);
  }

  @Test
  void rejectedRequestStopsNothing() {
    GivenRefusals.mark(jdbc, first);

    resend(Map.of("reason", "no new address")).expect(409);
    resend(Map.of("to", "b@example.com", "reason", "within a minute")).expect(429);

    assertThat(waiting()).containsExactly(first);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "state = 'SENDING', owner = 'other', claim_expires_at = now() + interval '15 s'",
        "unknown_since = now(), unknown_provider = 'smtp'"
      })
  void resendThatMayArriveIsNotReplaced(String state) {
    GivenRefusals.mark(jdbc, first);
    jdbc.sql("update processed_event set " + state + " where event_id = ?").param(first).update();

    redirect(second).expect(409);

    assertThat(waiting()).containsExactly(first);
  }

  /** The writer locks the inbox row next, so a wait for it could deadlock. */
  @Test
  void redirectDoesNotWaitForTheWriterOfAResult(
      @Autowired PlatformTransactionManager transactions) {
    GivenRefusals.mark(jdbc, first);
    ageResends();

    new TransactionTemplate(transactions)
        .executeWithoutResult(
            _ -> {
              jdbc.sql("update processed_event set state = state where event_id = ?")
                  .param(first)
                  .update();

              resend(Map.of("to", "b@example.com", "reason", "typo")).expect(409);
            });
  }

  @Test
  void furtherCopyOfAnAcceptedEmailIsNotReplaced() {
    activateSending();
    awaitSent(first);
    suspendSending();
    redirect(second).expect(200);

    redirect(UUID.randomUUID()).expect(409);

    assertThat(waiting()).containsExactly(second);
  }

  private Response redirect(UUID key) {
    ageResends();
    return resend(Map.of("key", key, "to", key + "@example.com", "reason", "typo"));
  }

  private void ageResends() {
    jdbc.sql("update resend set at = at - interval '1 hour'").update();
  }

  private Response resend(Map<String, ?> request) {
    return operator().call("POST", "/orders/" + email.id + "/emails", request);
  }

  private List<UUID> waiting() {
    return jdbc.sql("select event_id from inbox where order_id = ?")
        .param(email.id)
        .query(UUID.class)
        .list();
  }
}
