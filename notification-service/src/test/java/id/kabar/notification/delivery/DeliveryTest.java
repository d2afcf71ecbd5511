package id.kabar.notification.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.AdditionalAnswers.returnsFirstArg;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyBoolean;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.PaymentEmails;
import id.kabar.notification.customers.OrderService;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.settings.CallTimes;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.ClaimedEmail;
import id.kabar.notification.store.ClaimedEmail.Result.NotSent;
import id.kabar.notification.store.ClaimedEmail.UnknownAttempts;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.ObservationRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Currency;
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
    NotSent result = deliver(null);
    assertThat(result.forGood()).isTrue();
    assertThat(result.attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    assertThat(result.attempt().detail()).endsWith("it may have been accepted");
  }

  @Test
  void whatWasCertainlyNotAcceptedIsSentAgain() {
    answers(Kind.DEFERRED, false);
    NotSent result = deliver(null);
    assertThat(result.forGood()).isFalse();
    assertThat(result.delay()).isEqualTo(Duration.ofMinutes(1));
  }

  @Test
  void whatADeadInstanceWasAtIsNotSentBlindly() {
    NotSent result = deliver(unknown(1, Duration.ofSeconds(20)));
    assertThat(result.forGood()).isTrue();
    assertThat(result.attempt().cause()).isEqualTo(Cause.OUTCOME_UNKNOWN);
    verifyNoInteractions(calls);
  }

  @Test
  void aShopThatPrefersTwoEmailsToNoneSendsItOnceMoreAfterATime() {
    String[] repeat = {"repeat-unknown-after", REPEAT.toString()};
    answers(Kind.UNAVAILABLE, true);
    assertThat(deliver(null, repeat).delay()).isEqualTo(REPEAT);

    NotSent early = deliver(unknown(1, Duration.ofMinutes(29)), repeat);
    assertThat(early.attempt()).isNull();
    assertThat(early.delay()).isEqualTo(Duration.ofMinutes(1));

    NotSent once = deliver(unknown(1, REPEAT), repeat);
    assertThat(once.attempt().detail()).endsWith("it may have been accepted");
    assertThat(deliver(unknown(2, REPEAT), repeat).forGood()).isTrue();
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
    return new UnknownAttempts(OffsetDateTime.now(ZoneOffset.UTC).minus(ago), ago, count, true);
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

  private NotSent deliver(UnknownAttempts before, String... settings) {
    UUID id = UUID.randomUUID();
    Currency rupiah = Currency.getInstance("IDR");
    var paid = new OrderPaid(id, id, "budi@example.com", 1, rupiah, Instant.now(), null, null);
    return (NotSent)
        delivery(settings)
            .deliver(
                new ClaimedEmail(
                    paid, "claim", Map.of(), 0, before, false, false, System.nanoTime()));
  }
}
