package id.kabar.notification.sending;

import id.kabar.notification.attachment.Download;
import id.kabar.notification.attachment.Downloads;
import id.kabar.notification.attachment.RequestAttachments;
import id.kabar.notification.content.EmailComposer;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.mime.MimeConverter;
import id.kabar.notification.content.mime.NotConvertible;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.SenderForm;
import id.kabar.notification.event.StoredEvent;
import id.kabar.notification.event.UnreadableRecord;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Erased;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Retry;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.orderservice.AddressInDoubt;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.ContentIds;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RawEmail;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.failure.RepeatPolicy;
import id.kabar.notification.sending.failure.RetryPolicy;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import id.kabar.support.logging.StackTraces;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Composes and sends one claimed email. It holds no transaction or database connection meanwhile.
 */
@Component("kabarEmailSender") // a plugin may select its provider by the default name
class EmailSender {

  private static final Logger log = LoggerFactory.getLogger(EmailSender.class);

  private static final Duration ORDER_SERVICE_RETRY = Duration.ofSeconds(10);

  /** Keeps an email whose provider is suspended from being claimed in a tight loop. */
  private static final Duration NOT_CALLED_RETRY = Duration.ofSeconds(1);

  /** An older draft is composed again, because its content may have expired. */
  private static final Duration MAX_DRAFT_AGE = Duration.ofSeconds(2);

  /**
   * A result with its metric tag.
   *
   * @param called whether the provider's state was updated from a call
   */
  private record Outcome(String tag, Result result, boolean called) {}

  /** A message that was composed while it waited for its permit. */
  record Draft(Outgoing content, RenderWarnings warnings, long startedAt) {}

  private final EmailComposer composer;
  private final Downloads downloads;
  private final ProviderCalls calls;
  private final RepeatPolicy repeats;
  private final RetryPolicy retries;
  private final SendingState sending;
  private final ObservationRegistry observations;
  private final Counter sent;
  private final Counter unaddressed;
  private final DraftTurns drafts = new DraftTurns();

  EmailSender(
      EmailComposer composer,
      Downloads downloads,
      ProviderCalls calls,
      RepeatPolicy repeats,
      RetryPolicy retries,
      SendingState sending,
      ObservationRegistry observations,
      MeterRegistry meters) {
    this.composer = composer;
    this.downloads = downloads;
    this.calls = calls;
    this.repeats = repeats;
    this.retries = retries;
    this.sending = sending;
    this.observations = observations;
    this.sent = meters.counter("notification.sent");
    this.unaddressed = meters.counter("notification.unaddressed");
  }

  /**
   * Uses the wait for a permit. Returns nothing unless the email is a small message that can be
   * composed now.
   *
   * @param maxWait for the drafts of other emails
   */
  Optional<Draft> draft(ClaimedEmail email, Duration maxWait) {
    long startedAt = System.nanoTime();
    var warnings = new RenderWarnings();
    try {
      composer.refreshCorrections();
      if (email.lane().isLarge() || !composer.mayComposeAhead(ParsedEvent.of(email.envelope()))) {
        return Optional.empty();
      }
      return drafts
          .inTurn(
              maxWait,
              () ->
                  warnings.during(
                      () -> composer.compose(ParsedEvent.of(email.envelope()), email.form())))
          .map(content -> new Draft(content, warnings, startedAt));
    } catch (RuntimeException e) {
      log.debug(
          "Event {} has no draft; its attempt composes it again: {}",
          email.eventId(),
          e.getClass().getName());
      return Optional.empty();
    }
  }

  Result send(ClaimedEmail email, Route route) {
    return send(email, route, null, new RenderWarnings());
  }

  Result send(ClaimedEmail email, Route route, Draft draft) {
    return System.nanoTime() - draft.startedAt() > MAX_DRAFT_AGE.toNanos()
        ? send(email, route)
        : send(email, route, draft.content(), draft.warnings());
  }

  private Result send(
      ClaimedEmail email, Route route, @Nullable Outgoing drafted, RenderWarnings warnings) {
    var trace = new ReceiverContext<Map<String, String>>(Map::get);
    trace.setCarrier(email.trace());
    Observation observation =
        Observation.createNotStarted("notification.email", () -> trace, observations);
    return observation.observe(
        () -> {
          Outcome outcome = warnings.during(() -> attempt(email, route, drafted));
          observation.lowCardinalityKeyValue("outcome", outcome.tag());
          if (email.probe() && !(outcome.called() && route.state().equals(sending))) {
            sending.onProbeSkipped();
          }
          if (outcome.result() instanceof Failed(var _, FailedAttempt attempt)) {
            log.warn(
                "Dead-lettered event {} of order {}: {}, {}",
                email.eventId(),
                email.envelope().orderId(),
                attempt.cause(),
                attempt.detail());
          }
          return outcome.result() instanceof Sent accepted
              ? accepted.withWarnings(warnings.list())
              : outcome.result();
        });
  }

  private Outcome attempt(ClaimedEmail email, Route route, @Nullable Outgoing drafted) {
    Optional<Result> withheld = repeats.withhold(email, route.provider());
    if (withheld.isPresent()) {
      return new Outcome("unknown", withheld.get(), false);
    }
    Outgoing content;
    try {
      content =
          drafted != null && composer.mayComposeAhead(ParsedEvent.of(email.envelope()))
              ? drafted
              : composer.compose(ParsedEvent.of(email.envelope()), email.form()).orElse(null);
      if (content instanceof RawEmail raw && !route.provider().supportsRawEmails()) {
        content = MimeConverter.convert(raw, route.provider()::hasFieldFor);
      }
    } catch (RuntimeException e) {
      return notComposed(email, route, e);
    }
    return switch (content) {
      case null -> erased(email);
      case RawEmail raw -> call(email, raw, route);
      case Email built -> attachAndCall(email, built, route);
    };
  }

  private static Outcome erased(ClaimedEmail email) {
    log.info("Skipped the email of event {}: the customer was erased", email.eventId());
    return new Outcome("erased", new Erased(email), false);
  }

  private Outcome attachAndCall(ClaimedEmail email, Email content, Route route) {
    RequestAttachments requested = RequestAttachments.of(ParsedEvent.of(email.envelope()));
    if (requested.isEmpty() && content.attachments().isEmpty()) {
      return callIfSupported(email, content, route);
    }
    if (!route.provider().supportsAttachments()) {
      return withoutAttachments(
          email,
          "The provider "
              + route.provider().name()
              + " cannot send attachments; implement EmailProvider.supportsAttachments or change"
              + " email.provider, then replay");
    }
    if (!calls.isOpen(route, email)) {
      return notCalled(email);
    }
    Download download;
    try {
      download = downloads.download(requested, Lanes.downloadTimeout(email.lane()));
    } catch (RuntimeException e) {
      return unexpected(email, route, e, false);
    }
    return switch (download) {
      case Download.Complete(List<Attachment> files) ->
          callIfSupported(
              email,
              content.withAttachments(
                  Stream.concat(
                          content.attachments().stream(),
                          files.stream().map(file -> ContentIds.inlineIfShown(file, content)))
                      .toList()),
              route);
      case Download.CustomerErased() -> erased(email);
      case Download.Unavailable(String detail) -> {
        var attempt = new FailedAttempt(Cause.UNEXPECTED, detail, null, null, false);
        yield new Outcome(
            "unattached", new Retry(email, attempt, email.failures(), ORDER_SERVICE_RETRY), false);
      }
      case Download.Lost(String detail) ->
          deadLetter("unattached", email, Cause.UNEXPECTED, FailureReason.REQUEST_LOST, detail);
      case Download.Impossible(String detail) -> withoutAttachments(email, detail);
    };
  }

  private static Outcome withoutAttachments(ClaimedEmail email, String detail) {
    return deadLetter("unattached", email, Cause.UNEXPECTED, null, detail);
  }

  private static Outcome deadLetter(
      String tag, ClaimedEmail email, Cause cause, @Nullable FailureReason reason, String detail) {
    return new Outcome(
        tag, RepeatPolicy.deadLetterWithoutCall(email, cause, reason, detail), false);
  }

  private Outcome notComposed(ClaimedEmail email, Route route, RuntimeException thrown) {
    String message = String.valueOf(thrown.getMessage());
    return switch (thrown) {
      case OrderLookupFailed e -> {
        unaddressed.increment();
        var attempt = new FailedAttempt(Cause.UNEXPECTED, message, null, null, false);
        Result result =
            e.isPermanent()
                ? RepeatPolicy.deadLetterWithoutCall(
                    email, Cause.UNEXPECTED, FailureReason.REQUEST_LOST, message)
                : new Retry(email, attempt, email.failures(), ORDER_SERVICE_RETRY);
        yield new Outcome("unaddressed", result, false);
      }
      case AddressInDoubt _ ->
          deadLetter(
              "unaddressed", email, Cause.UNEXPECTED, FailureReason.ADDRESS_IN_DOUBT, message);
      case NotConvertible _ ->
          deadLetter(
              "unexpected",
              email,
              Cause.UNEXPECTED,
              null,
              "The provider "
                  + route.provider().name()
                  + " cannot send this message, because "
                  + message
                  + "; send through SMTP (email.provider=smtp), then replay");
      case UnreadableRecord e -> deadLetter("unreadable", email, Cause.POISON, null, e.reason());
      case RenderFailed e when e.isPermanent() ->
          deadLetter("unexpected", email, Cause.UNEXPECTED, e.reason(), message);
      case RenderFailed e ->
          new Outcome(
              "unexpected",
              retries.afterError(email, route.provider(), e.reason(), message, false),
              false);
      default -> unexpected(email, route, thrown, false);
    };
  }

  private Outcome callIfSupported(ClaimedEmail email, Email content, Route route) {
    if (content.hasInlineAttachments() && !route.provider().supportsInlineAttachments()) {
      return withoutAttachments(
          email,
          "The provider "
              + route.provider().name()
              + " cannot send an attachment with a contentId; implement EmailProvider.supportsInlineAttachments or change email.provider, then replay");
    }
    if (composer.hasBrandSender(content) && !route.provider().supportsBrands()) {
      return deadLetter(
          "unexpected", email, Cause.UNEXPECTED, null, route.provider().withoutBrands());
    }
    return call(email, content, route);
  }

  private Outcome call(ClaimedEmail email, Outgoing content, Route route) {
    Optional<SenderForm> fallback;
    ProviderCalls.SenderOwner owner;
    try { // the brand may have been removed since the email was composed
      fallback =
          composer
              .senderFallback(ParsedEvent.of(email.envelope()), content)
              .filter(next -> next.compareTo(email.form().sender()) > 0);
      owner =
          new ProviderCalls.SenderOwner(
              fallback.isPresent(),
              composer.hasOwnSender(ParsedEvent.of(email.envelope()), content));
    } catch (RenderFailed e) {
      return notComposed(email, route, e);
    }
    ProviderCalls.Attempt attempt = calls.newAttempt(email, content, owner, route);
    if (!attempt.mayCall()) {
      return notCalled(email);
    }
    String messageId;
    try {
      messageId = attempt.send();
    } catch (ProviderCalls.SenderRejected e) {
      return new Outcome(
          "rejected",
          retries.afterSenderRejected(email, route.provider(), e.failure(), fallback.orElseThrow()),
          false);
    } catch (ProviderCalls.CallFailed e) {
      return failed(email, route, e.failure());
    } catch (HandoverDenied e) {
      log.warn("Did not send event {}: {}", email.eventId(), e.getMessage());
      return notCalled(email);
    } catch (RuntimeException e) {
      return unexpected(email, route, e, attempt.isHandedOver());
    }
    sent.increment();
    if (route.provider().redirects()) {
      RenderWarnings.add("it went to the test mailbox in email.redirect-to, not to its recipient");
    }
    log.debug("Sent the email of event {}: message {}", email.eventId(), messageId);
    return new Outcome(
        "accepted", new Sent(email, route.provider().name(), messageId, System.nanoTime()), true);
  }

  private static Outcome notCalled(ClaimedEmail email) {
    return new Outcome("notcalled", Retry.notTried(email, NOT_CALLED_RETRY), false);
  }

  private Outcome failed(ClaimedEmail email, Route route, Failure failure) {
    Result result =
        retries.afterFailure(
            email, route.provider(), failure, route.state().isActive(), sending.status().forced());
    return new Outcome(failure.outcome(), result, true);
  }

  /** The exception's message may contain customer data, so it is not stored. */
  private Outcome unexpected(
      ClaimedEmail email, Route route, RuntimeException e, boolean mayBeSent) {
    log.error(
        "Unexpected error while sending event {}",
        email.eventId(),
        StoredEvent.of(email.envelope().data()).visibility().isConfidential()
            ? StackTraces.withoutMessage(e)
            : e);
    String detail =
        "Internal error ("
            + e.getClass().getSimpleName()
            + "); search notification-service's log for event "
            + email.eventId();
    return new Outcome(
        "unexpected", retries.afterError(email, route.provider(), null, detail, mayBeSent), false);
  }
}
