package id.kabar.notification.sending;

import static java.util.Objects.requireNonNull;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.MarkTiming;
import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.sending.Preparation.Ready;
import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Diagnosis;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.RetryPolicy;
import id.kabar.notification.sending.state.RateLimit;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.store.DatabaseErrors;
import io.github.resilience4j.common.retry.configuration.RetryConfigCustomizer;
import io.github.resilience4j.retry.Retry;
import io.github.resilience4j.retry.RetryRegistry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * Makes the calls of one attempt. Resilience4j retries a call only if the provider certainly did
 * not accept the email; an unknown outcome is stored first, so that its repeats can be limited.
 */
@Component
class ProviderCalls {

  private static final Logger log = LoggerFactory.getLogger(ProviderCalls.class);

  /** For recording the result before the claim expires. */
  private static final Duration WRITE_MARGIN = Duration.ofSeconds(2);

  private final RunState state;
  private final Routes routes;
  private final MayBeSentWriter mayBeSent;
  private final RateLimit rateLimit;
  private final Outcomes outcomes;
  private final FailedCalls failedCalls;
  private final CorrectedOrders corrected;
  private final Retry retry;
  private final Duration claimLifetime;

  ProviderCalls(
      RunState state,
      Routes routes,
      MayBeSentWriter mayBeSent,
      RateLimit rateLimit,
      Outcomes outcomes,
      FailedCalls failedCalls,
      CorrectedOrders corrected,
      RetryRegistry retries,
      EmailProviders providers) {
    this.state = state;
    this.routes = routes;
    this.mayBeSent = mayBeSent;
    this.rateLimit = rateLimit;
    this.outcomes = outcomes;
    this.failedCalls = failedCalls;
    this.corrected = corrected;
    this.retry = retries.retry("email");
    this.claimLifetime = providers.claimLifetime();
  }

  /** Counts and waits are settings; what may be retried is not. */
  @Bean
  @SuppressWarnings("unchecked") // the customizer passes a raw builder
  static RetryConfigCustomizer emailRetry() {
    return RetryConfigCustomizer.of(
        "email",
        retry ->
            retry.retryOnException(
                thrown -> thrown instanceof CallFailed failed && failed.retryable));
  }

  /** Whether the route would take the email now. {@link Attempt#mayCall} decides finally. */
  boolean isOpen(Route route, ClaimedEmail claimed) {
    return state.isRunning() && routes.mayCall(route, claimed);
  }

  /** The result names the intended recipient, because {@code email.redirect-to} applies later. */
  Outcome send(ClaimedEmail email, Ready ready, Route route) {
    short recipient = (short) Addresses.hash(ready.content().to());
    Outcome outcome = makeCalls(email, ready, route);
    return new Outcome(outcome.tag(), outcome.result().withRecipient(recipient), outcome.called());
  }

  private Outcome makeCalls(ClaimedEmail email, Ready ready, Route route) {
    var attempt = new Attempt(email, ready, route);
    if (!attempt.mayCall()) {
      return Outcomes.notCalled(email);
    }
    try {
      return outcomes.accepted(email, route, retry.executeSupplier(attempt::call));
    } catch (SenderRejected e) {
      return outcomes.senderRejected(email, route, e.failure(), requireNonNull(ready.nextSender()));
    } catch (CallFailed e) {
      return outcomes.callFailed(email, route, e.failure());
    } catch (HandoverDenied e) {
      log.warn("Did not send event {}: {}", email.eventId(), e.getMessage());
      return Outcomes.notCalled(email);
    } catch (RuntimeException e) { // an error in the provider's adapter
      return outcomes.internalError(email, route, ready.visibility(), e, attempt.handedOver);
    }
  }

  /** The calls for one claim of an email. */
  private final class Attempt implements Handover {

    private final ClaimedEmail claimed;
    private final Ready ready;
    private final Route route;
    private @Nullable Failure lastFailure;

    /** Whether the last call got so far that the provider may have accepted the email. */
    private boolean handedOver;

    private Attempt(ClaimedEmail claimed, Ready ready, Route route) {
      this.claimed = claimed;
      this.ready = ready;
      this.route = route;
    }

    /** A call starts only if it will end while the claim is valid. */
    boolean mayCall() {
      Duration needed =
          Duration.ofNanos(System.nanoTime() - claimed.claimedAt())
              .plus(timeLimit())
              .plus(WRITE_MARGIN);
      return needed.compareTo(LargeEmailLimits.claimLifetime(claimed.lane(), claimLifetime)) <= 0
          && isOpen(route, claimed);
    }

    private Duration timeLimit() {
      return route.provider().maxCallTime(ready.content());
    }

    /** Returns the provider's message id. */
    private String call() {
      handedOver = false;
      if (lastFailure != null) {
        prepareRetry(lastFailure);
      }
      Outgoing email = ready.content();
      Call call =
          Call.start(
              claimed.eventId(), email.to(), routes.isProbe(route, claimed), claimed.shopCopy());
      try {
        String messageId = route.provider().send(claimed.eventId(), email, this, timeLimit());
        route.state().onSuccess(call);
        return messageId;
      } catch (EmailNotSent e) {
        throw failed(call, diagnose(e.report()));
      } finally {
        route.onCallEnded(Duration.ofNanos(System.nanoTime() - call.startedAt()));
      }
    }

    private Diagnosis diagnose(FailureReport report) {
      Diagnosis diagnosis = Diagnosis.of(report, ready.brandSender());
      return ready.visibility().isConfidential()
          ? SecretFailures.withoutContent(diagnosis, ready.content())
          : diagnosis;
    }

    private CallFailed failed(Call call, Diagnosis diagnosis) {
      if (ready.nextSender() != null && diagnosis.rejectsSenderHeaders()) {
        return new SenderRejected(Failure.ofOwnSender(diagnosis));
      }
      RefusalMark mark =
          call.evidenceOf(diagnosis).map(failedCalls::record).orElse(RefusalMark.NONE);
      Failure failure = route.state().onFailure(call, diagnosis, mark);
      lastFailure = failure;
      return new CallFailed(failure, RetryPolicy.isRetriedAtOnce(failure));
    }

    private void prepareRetry(Failure previous) {
      if (!corrected.isCertainlyUnlisted(ready.listIds())) {
        throw new CallFailed(previous, false); // the next attempt reads the address again
      }
      if (route.equals(routes.primary())) {
        try {
          rateLimit.reserve(1); // later calls wait instead of this one, whose claim is running out
        } catch (DataAccessException e) {
          log.warn("Failed to reserve a rate limit slot: {}", DatabaseErrors.describe(e));
          throw new CallFailed(previous, false);
        }
      }
      if (!mayCall()) {
        throw new CallFailed(previous, false);
      }
      AttemptStory.callRetried(claimed, previous);
    }

    /** The adapter calls this just before the provider can accept the email. */
    @Override
    public void begin() {
      if (!handedOver && routes.markTiming() instanceof MarkTiming.AtHandover) {
        mayBeSent.mark(claimed, route.provider().identity());
      }
      handedOver = true;
    }
  }

  /** The provider rejects a message's own sender, which says nothing about the provider. */
  private static final class SenderRejected extends CallFailed {
    private SenderRejected(Failure failure) {
      super(failure, false);
    }
  }

  /** Carries a failure through Resilience4j, which calls again if it is retryable. */
  private static sealed class CallFailed extends RuntimeException {

    private final transient Failure failure;
    private final boolean retryable;

    private CallFailed(Failure failure, boolean retryable) {
      super(null, null, false, false);
      this.failure = failure;
      this.retryable = retryable;
    }

    Failure failure() {
      return failure;
    }
  }
}
