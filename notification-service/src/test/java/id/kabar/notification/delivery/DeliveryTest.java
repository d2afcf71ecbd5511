package id.kabar.notification.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.returnsFirstArg;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.PaymentEmails;
import id.kabar.notification.customers.OrderService;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.settings.CallTimes;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.ClaimedEmail;
import id.kabar.notification.store.Failed;
import id.kabar.notification.store.Result;
import id.kabar.notification.store.Retry;
import id.kabar.notification.store.UnknownAttempts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What follows where the provider would send an email again for each call, as mail servers do. */
class DeliveryTest {

  private static final Duration REPEAT = Duration.ofMinutes(30);

  private final EmailCalls calls = mock();

  @Test
  void whatMayHaveBeenAcceptedIsLeftToAPerson() {
    answers(Kind.UNAVAILABLE, true);
    Failed result = (Failed) deliver(null);

    assertThat(result.attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    assertThat(result.attempt().detail()).endsWith("it may have been accepted");
  }

  @Test
  void whatWasCertainlyNotAcceptedIsSentAgain() {
    answers(Kind.DEFERRED, false);
    Retry result = (Retry) deliver(null);
    assertThat(result.delay()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void whatADeadInstanceWasAtIsNotSentBlindly() {
    Failed result = (Failed) deliver(unknown(1, Duration.ofSeconds(20)));

    assertThat(result.attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    verifyNoInteractions(calls);
  }

  @Test
  void aShopThatPrefersTwoEmailsToNoneSendsItOnceMoreAfterATime() {
    String[] repeat = {"repeat-unknown-after", REPEAT.toString()};
    answers(Kind.UNAVAILABLE, true);
    assertThat(((Retry) deliver(null, repeat)).delay()).isEqualTo(REPEAT);

    Retry early = (Retry) deliver(unknown(1, Duration.ofMinutes(29)), repeat);
    assertThat(early.attempt()).isNull();
    assertThat(early.delay()).isEqualTo(Duration.ofMinutes(1));

    Failed once = (Failed) deliver(unknown(1, REPEAT), repeat);
    assertThat(once.attempt().detail()).endsWith("it may have been accepted");
    assertThat(deliver(unknown(2, REPEAT), repeat)).isInstanceOf(Failed.class);
  }

  @Test
  void anEmailIsClaimedOnlyShortlyBeforeItsTurn() {
    assertThat(delivery().longestWait()).isEqualTo(Duration.ofSeconds(1));
    assertThat(delivery("remembers-keys", "true").longestWait())
        .isGreaterThan(Duration.ofSeconds(2));
  }

  private void answers(Kind kind, boolean unknown) {
    when(calls.send(any(), any(), anyBoolean()))
        .thenThrow(new EmailNotSent(new Failure(kind, "no answer", null, unknown, Duration.ZERO)));
  }

  private static UnknownAttempts unknown(int count, Duration ago) {
    return new UnknownAttempts(OffsetDateTime.now(ZoneOffset.UTC).minus(ago), ago, count, "smtp");
  }

  private Delivery delivery(String... settings) {
    var provider =
        GivenSettings.email(
            Stream.concat(Stream.of("provider", "smtp"), Stream.of(settings))
                .toArray(String[]::new));
    PaymentEmails emails = mock();
    OrderService orders = mock();
    when(orders.withCustomer(any())).then(returnsFirstArg());
    CallTimes times = mock();
    when(times.longest()).thenReturn(Duration.ofSeconds(9));
    return new Delivery(
        orders,
        emails,
        calls,
        mock(Gate.class),
        GivenSettings.notification(),
        provider,
        times,
        ObservationRegistry.NOOP,
        new SimpleMeterRegistry());
  }

  private Result deliver(UnknownAttempts before, String... settings) {
    UUID id = UUID.randomUUID();
    String json =
        """
        {"eventId":"%s","orderId":"%s","customerEmail":"budi@example.com","totalAmount":1,
         "currency":"IDR","paidAt":"2026-11-30T10:15:30Z"}"""
            .formatted(id, id);
    var paid = new Envelope(id, id, OrderPaid.TYPE, json.getBytes(UTF_8));
    return delivery(settings)
        .deliver(
            new ClaimedEmail(paid, "claim", Map.of(), 0, before, false, false, System.nanoTime()));
  }
}
