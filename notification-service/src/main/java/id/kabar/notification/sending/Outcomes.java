package id.kabar.notification.sending;

import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.event.Visibility;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.orderservice.AddressInDoubt;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.attachment.Download;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.conversion.NotConvertible;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.RetryPolicy;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.support.logging.StackTraces;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Gives each way in which an attempt can end its result, its wording and its metric. */
@Component
class Outcomes {

  private static final Logger log = LoggerFactory.getLogger(Outcomes.class);

  private static final Duration ORDER_SERVICE_RETRY = Duration.ofSeconds(10);

  /** Keeps an email that cannot be tried yet from being claimed in a tight loop. */
  private static final Duration NOT_CALLED_RETRY = Duration.ofSeconds(1);

  private final RetryPolicy retries;
  private final SendingState sending;
  private final Counter sent;
  private final Counter unaddressed;

  Outcomes(RetryPolicy retries, SendingState sending, MeterRegistry meters) {
    this.retries = retries;
    this.sending = sending;
    this.sent = meters.counter("notification.sent");
    this.unaddressed = meters.counter("notification.unaddressed");
  }

  Outcome accepted(ClaimedEmail email, Route route, String messageId) {
    sent.increment();
    if (route.provider().redirects()) {
      RenderWarnings.add("it went to the test mailbox in email.redirect-to, not to its recipient");
    }
    log.debug("Sent the email of event {}: message {}", email.eventId(), messageId);
    return new Outcome(
        "accepted", new Sent(email, route.provider().name(), messageId, System.nanoTime()), true);
  }

  Outcome callFailed(ClaimedEmail email, Route route, Failure failure) {
    var now = RetryPolicy.Sending.of(route.state().isActive(), sending.status().forced());
    Result result = retries.afterFailure(email, route.provider(), failure, now);
    return new Outcome(failure.outcome(), result, true);
  }

  Outcome senderRejected(ClaimedEmail email, Route route, Failure failure, SenderForm next) {
    return new Outcome(
        "rejected", retries.afterSenderRejected(email, route.provider(), failure, next), false);
  }

  static Outcome withheld(Result result) {
    return new Outcome("unknown", result, false);
  }

  static Outcome notCalled(ClaimedEmail email) {
    return new Outcome("notcalled", Retry.notTried(email, NOT_CALLED_RETRY), false);
  }

  /** The email waits in the inbox until the large lane has room for it. */
  static Outcome tooLargeForLane(ClaimedEmail email) {
    return new Outcome("notcalled", Retry.notTried(email.inLargeLane(), Duration.ZERO), false);
  }

  static Outcome erased(ClaimedEmail email) {
    log.info("Skipped the email of event {}: the customer was erased", email.eventId());
    return new Outcome("erased", new Erased(email), false);
  }

  static Outcome notDownloaded(ClaimedEmail email, Download.Incomplete download) {
    return switch (download) {
      case Download.CustomerErased() -> erased(email);
      case Download.Unavailable(String detail) -> waitForOrderService("unattached", email, detail);
      case Download.Lost(String detail) ->
          deadLetter("unattached", email, FailureReason.REQUEST_LOST, detail);
      case Download.Impossible(String detail) -> deadLetter("unattached", email, null, detail);
    };
  }

  static Outcome attachmentsUnsupported(ClaimedEmail email, Route route) {
    return deadLetter(
        "unattached",
        email,
        null,
        cannotSend(
            route,
            "attachments; implement EmailProvider.supportsAttachments or change email.provider"));
  }

  static Outcome inlineAttachmentsUnsupported(ClaimedEmail email, Route route) {
    return deadLetter(
        "unattached",
        email,
        null,
        cannotSend(
            route,
            "an attachment with a contentId; implement EmailProvider.supportsInlineAttachments or change email.provider"));
  }

  static Outcome brandsUnsupported(ClaimedEmail email, Route route) {
    return deadLetter("unexpected", email, null, route.provider().withoutBrands());
  }

  Outcome notComposed(
      ClaimedEmail email, Route route, Visibility visibility, RuntimeException thrown) {
    String message = String.valueOf(thrown.getMessage());
    return switch (thrown) {
      case OrderLookupFailed.MorePages _ -> {
        unaddressed.increment();
        yield new Outcome("unaddressed", Retry.notTried(email, NOT_CALLED_RETRY), false);
      }
      case OrderLookupFailed e -> {
        unaddressed.increment();
        yield e.isPermanent()
            ? deadLetter("unaddressed", email, FailureReason.REQUEST_LOST, message)
            : waitForOrderService("unaddressed", email, message);
      }
      case AddressInDoubt _ ->
          deadLetter("unaddressed", email, FailureReason.ADDRESS_IN_DOUBT, message);
      case NotConvertible _ -> {
        String why =
            "this message, because " + message + "; send through SMTP (email.provider=smtp)";
        yield deadLetter("unexpected", email, null, cannotSend(route, why));
      }
      case UnreadableRecord e ->
          new Outcome(
              "unreadable", Failed.withoutCall(email, Cause.POISON, null, e.reason()), false);
      case RenderFailed e when e.exceedsLimit() && !email.lane().isLarge() ->
          tooLargeForLane(email);
      case RenderFailed e when e.isPermanent() ->
          deadLetter("unexpected", email, e.reason(), message);
      case RenderFailed e ->
          new Outcome(
              "unexpected",
              retries.afterError(email, route.provider(), e.reason(), message, false),
              false);
      default -> internalError(email, route, visibility, thrown, /* mayBeSent= */ false);
    };
  }

  /** The exception's message may contain customer data, so it is not stored. */
  Outcome internalError(
      ClaimedEmail email,
      Route route,
      Visibility visibility,
      RuntimeException e,
      boolean mayBeSent) {
    log.error(
        "Unexpected error while sending event {}",
        email.eventId(),
        visibility.isConfidential() ? StackTraces.withoutMessage(e) : e);
    String detail =
        "Internal error ("
            + e.getClass().getSimpleName()
            + "); search notification-service's log for event "
            + email.eventId();
    return new Outcome(
        "unexpected", retries.afterError(email, route.provider(), null, detail, mayBeSent), false);
  }

  private static String cannotSend(Route route, String contentAndFix) {
    return "The provider "
        + route.provider().name()
        + " cannot send "
        + contentAndFix
        + ", then replay";
  }

  /** The wait does not count toward the retry limit. */
  private static Outcome waitForOrderService(String tag, ClaimedEmail email, String detail) {
    var attempt = new FailedAttempt(Cause.UNEXPECTED, detail, null, null, false);
    return new Outcome(
        tag, new Retry(email, attempt, email.failures(), ORDER_SERVICE_RETRY), false);
  }

  private static Outcome deadLetter(
      String tag, ClaimedEmail email, @Nullable FailureReason reason, String detail) {
    return new Outcome(tag, Failed.withoutCall(email, Cause.UNEXPECTED, reason, detail), false);
  }
}
