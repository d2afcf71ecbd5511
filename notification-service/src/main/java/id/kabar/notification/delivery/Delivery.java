package id.kabar.notification.delivery;

import id.kabar.notification.content.PaymentEmails;
import id.kabar.notification.customers.OrderService;
import id.kabar.notification.customers.OrderService.OrderUnknown;
import id.kabar.notification.event.OrderPaid;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.settings.CallTimes;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.ClaimedEmail;
import id.kabar.notification.store.Erased;
import id.kabar.notification.store.Failed;
import id.kabar.notification.store.FailedAttempt;
import id.kabar.notification.store.Result;
import id.kabar.notification.store.Retry;
import id.kabar.notification.store.Sent;
import id.kabar.notification.store.UnknownAttempts;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Sends one claimed email, and decides what follows from the answer. No transaction is open
 * meanwhile: whoever dies leaves a claim that expires, and the provider knows the key.
 */
@Component
class Delivery {

  private static final Logger log = LoggerFactory.getLogger(Delivery.class);

  /** For a mail server that puts off strangers: it wants to be asked again minutes later. */
  static final Duration FIRST_DEFERRAL = Duration.ofMinutes(1);

  /**
   * For order-service, where events carry no addresses; no fault of the email's or the provider's.
   */
  private static final Duration ASK_AGAIN = Duration.ofSeconds(10);

  /** Long enough to keep to the rate limit between two looks into the inbox. */
  private static final Duration SHORT_WAIT = Duration.ofSeconds(1);

  private final OrderService orders;
  private final PaymentEmails emails;
  private final EmailCalls calls;
  private final Gate gate;
  private final NotificationSettings.Listener settings;
  private final EmailSettings provider;
  private final Duration latestStart;
  private final Duration repeatWindow;
  private final ObservationRegistry observations;
  private final Counter sent;
  private final Counter unaddressed;

  Delivery(
      OrderService orders,
      PaymentEmails emails,
      EmailCalls calls,
      Gate gate,
      NotificationSettings settings,
      EmailSettings provider,
      CallTimes times,
      ObservationRegistry observations,
      MeterRegistry meters) {
    this.orders = orders;
    this.emails = emails;
    this.calls = calls;
    this.gate = gate;
    this.settings = settings.listener();
    this.provider = provider;
    this.repeatWindow = provider.memory().minus(settings.ledger().claimLifetime());
    this.latestStart = settings.ledger().claimLifetime().minus(times.longest()).minusSeconds(1);
    this.observations = observations;
    this.sent = meters.counter("notification.sent");
    this.unaddressed = meters.counter("notification.unaddressed");
  }

  /**
   * How long a claimed email may wait for its turn; the other half is for a slow moment. It is
   * shorter where each claim of an instance that dies is left to a person.
   */
  Duration longestWait() {
    Duration half = latestStart.dividedBy(2);
    return provider.remembers() || half.compareTo(SHORT_WAIT) < 0 ? half : SHORT_WAIT;
  }

  /** Nothing was tried: the email is given back as it was. */
  static Result notTried(ClaimedEmail email) {
    return again(email, null, email.failures(), Duration.ZERO);
  }

  private static Result again(
      ClaimedEmail email, @Nullable FailedAttempt attempt, int failures, Duration delay) {
    return new Retry(email, attempt, failures, delay);
  }

  Result deliver(ClaimedEmail email) {
    if (System.nanoTime() - email.claimedAt() > latestStart.toNanos()) {
      return notTried(email); // its claim could end before its last call
    }
    var trace = new ReceiverContext<Map<String, String>>(Map::get);
    trace.setCarrier(email.trace());
    Observation observation =
        Observation.createNotStarted("notification.email", () -> trace, observations);
    return observation.observe(() -> deliver(email, observation));
  }

  private Result deliver(ClaimedEmail email, Observation observation) {
    String outcome = "unexpected";
    try {
      if (email.unknown() != null && email.unknown().ago().compareTo(repeatWindow) >= 0) {
        Result withheld = withhold(email, email.unknown());
        if (withheld != null) {
          outcome = "unknown";
          return withheld;
        }
      }
      OrderPaid paid =
          orders.withCustomer(OrderPaid.read(email.envelope().type(), email.envelope().data()));
      if (paid.customerEmail().equals(OrderService.ERASED)) {
        outcome = "erased";
        log.info("Nobody is written to for event {}: the customer was erased", paid.eventId());
        return new Erased(email);
      }
      String id = calls.send(paid.eventId(), emails.of(paid), email.probe());
      outcome = "accepted";
      sent.increment();
      log.debug("Sent the email of event {}: message {}", paid.eventId(), id);
      return new Sent(email, provider.provider(), id, System.nanoTime());
    } catch (OrderUnknown e) {
      outcome = "unaddressed";
      unaddressed.increment();
      var why =
          new FailedAttempt(Cause.UNEXPECTED, String.valueOf(e.getMessage()), null, null, false);
      return e.isForGood() ? forGood(email, why) : again(email, why, email.failures(), ASK_AGAIN);
    } catch (EmailNotSent e) {
      outcome = e.failure().kind().name().toLowerCase(Locale.ROOT).replace("_", "");
      return failed(email, e.failure());
    } catch (RuntimeException e) {
      log.error("Event {} failed unexpectedly", email.envelope().eventId(), e);
      String why = e.getClass().getSimpleName();
      return counted(email, new FailedAttempt(Cause.UNEXPECTED, why, null, null, true));
    } finally {
      observation.lowCardinalityKeyValue("outcome", outcome);
    }
  }

  /**
   * Withholds an email that may have been sent where the provider would not notice a second one.
   *
   * @return null if it is repeated now: once, after a time, where the shop has chosen that
   */
  private @Nullable Result withhold(ClaimedEmail email, UnknownAttempts unknown) {
    Duration wait = provider.repeatUnknownAfter();
    if (wait != null && unknown.count() < 2) {
      Duration left = wait.minus(unknown.ago());
      return left.isPositive() ? again(email, null, email.failures(), left) : null;
    }
    String memory =
        provider.remembers() ? "forgets keys after " + provider.keyWindow() : "remembers no keys";
    String detail =
        "an attempt at " + unknown.since() + " may have been accepted; the provider " + memory;
    return forGood(email, new FailedAttempt(Cause.OUTCOME_UNKNOWN, detail, null, null, true));
  }

  private Result failed(ClaimedEmail email, Failure failure) {
    Cause cause =
        switch (failure.kind()) {
          case REJECTED, DEFERRED, NOT_AN_API -> Cause.REJECTED;
          case CREDENTIALS_REFUSED -> Cause.CREDENTIALS_REFUSED;
          case OTHER_TEXT -> Cause.OUTCOME_UNKNOWN;
          default -> Cause.PROVIDER_UNAVAILABLE;
        };
    var attempt =
        new FailedAttempt(
            cause, failure.why(), provider.provider(), failure.status(), failure.outcomeUnknown());
    if (failure.outcomeUnknown() && !provider.remembers()) {
      return undecided(email, attempt);
    }
    if (failure.isOurs()) {
      // all emails wait, unless only this one is refused again and again
      return email.othersSentSince() ? counted(email, attempt) : uncounted(email, attempt);
    }
    if (failure.kind() == Failure.Kind.DEFERRED) {
      return counted(email, attempt, FIRST_DEFERRAL.multipliedBy(1L << email.failures()));
    }
    if (cause != Cause.PROVIDER_UNAVAILABLE) {
      return forGood(email, attempt);
    }
    // an outage, or a pause that was asked for, is no fault of this email's; forced calls count, as
    // they would go on for ever
    Gate.Status now = gate.status();
    boolean open = now.position() == Gate.Position.OPEN && !failure.postponed();
    return open || now.forced() ? counted(email, attempt) : uncounted(email, attempt);
  }

  /** The provider may have sent it, and would not notice that it comes again. */
  private Result undecided(ClaimedEmail email, FailedAttempt attempt) {
    Duration wait = provider.repeatUnknownAfter();
    if (wait != null && email.unknown() == null) {
      return again(email, attempt, email.failures(), wait);
    }
    String detail = attempt.detail() + "; it may have been accepted";
    return forGood(
        email,
        new FailedAttempt(
            Cause.OUTCOME_UNKNOWN, detail, attempt.provider(), attempt.providerStatus(), true));
  }

  private static Result uncounted(ClaimedEmail email, FailedAttempt attempt) {
    return again(email, attempt, email.failures(), Duration.ZERO);
  }

  private Result counted(ClaimedEmail email, FailedAttempt attempt) {
    return counted(email, attempt, settings.backoff());
  }

  private Result counted(ClaimedEmail email, FailedAttempt attempt, Duration delay) {
    int failures = email.failures() + 1;
    return failures > settings.redeliveries()
        ? forGood(email, attempt)
        : again(email, attempt, failures, delay);
  }

  private static Result forGood(ClaimedEmail email, FailedAttempt attempt) {
    log.warn(
        "Dead-lettered event {} of order {}: {}, {}",
        email.envelope().eventId(),
        email.envelope().orderId(),
        attempt.cause(),
        attempt.detail());
    return new Failed(email, attempt);
  }
}
