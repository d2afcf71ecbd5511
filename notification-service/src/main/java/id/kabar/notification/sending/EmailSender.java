package id.kabar.notification.sending;

import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Failed;
import id.kabar.notification.inbox.FailedAttempt;
import id.kabar.notification.inbox.Result;
import id.kabar.notification.inbox.Results;
import id.kabar.notification.inbox.Sent;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.sending.Drafts.Draft;
import id.kabar.notification.sending.Preparation.Ended;
import id.kabar.notification.sending.Preparation.Ready;
import id.kabar.notification.sending.failure.RepeatPolicy;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.SendingState;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Makes one attempt to send a claimed email. It holds no transaction or database connection
 * meanwhile.
 *
 * <p>The ledger says "may be sent" ({@code unknown_since}) before the provider can accept the
 * email, and until {@link ResultWriter} has committed the result. If the process dies before that
 * mark, the claim expires and the email is sent as usual. If it dies after the mark, whether before
 * or after the provider's reply, the next attempt finds the mark, and {@link RepeatPolicy} decides.
 */
@Component("kabarEmailSender") // a plugin may select its provider by the default name
class EmailSender {

  private static final Logger log = LoggerFactory.getLogger(EmailSender.class);

  private final RepeatPolicy repeats;
  private final Results results;
  private final EmailPreparer preparer;
  private final ProviderCalls calls;
  private final SendingState sending;
  private final ObservationRegistry observations;

  EmailSender(
      RepeatPolicy repeats,
      Results results,
      EmailPreparer preparer,
      ProviderCalls calls,
      SendingState sending,
      ObservationRegistry observations) {
    this.repeats = repeats;
    this.results = results;
    this.preparer = preparer;
    this.calls = calls;
    this.sending = sending;
    this.observations = observations;
  }

  Result send(Job job, Route route, @Nullable Draft draft) {
    ClaimedEmail email = job.email();
    var warnings = new RenderWarnings();
    Outcome outcome =
        observe(email, route, () -> warnings.during(() -> attempt(job, route, draft)));
    if (email.probe() && !(outcome.called() && route.state().equals(sending))) {
      sending.onProbeSkipped(); // it has not tested the primary provider
    }
    return outcome.result() instanceof Sent sent
        ? sent.withWarnings(warnings.list(), warnings.senderReplaced())
        : outcome.result();
  }

  private Outcome attempt(Job job, Route route, @Nullable Draft draft) {
    ClaimedEmail email = job.email();
    Optional<Result> withheld = repeats.withhold(email, route.provider());
    if (withheld.isPresent()) { // an earlier attempt may have been accepted
      return Outcomes.withheld(withheld.get());
    }
    return switch (preparer.prepare(job, route, draft)) {
      case Ready ready -> {
        if (email.unknown() != null && !email.unknown().keyValid()) {
          results.markRepeatedInDoubt(email.eventId());
        }
        yield calls.send(email, ready, route);
      }
      case Ended(Outcome outcome) -> outcome;
    };
  }

  /** Times and logs the attempt, in the trace of its event. */
  private Outcome observe(ClaimedEmail email, Route route, Supplier<Outcome> attempt) {
    var trace = new ReceiverContext<Map<String, String>>(Map::get);
    trace.setCarrier(email.trace());
    Observation observation =
        Observation.createNotStarted("notification.email", () -> trace, observations);
    return observation.observe(
        () -> {
          Outcome outcome = attempt.get();
          observation.lowCardinalityKeyValue("outcome", outcome.tag());
          AttemptStory.ended(outcome.result(), route);
          if (outcome.result() instanceof Failed(var _, FailedAttempt failure)) {
            log.warn(
                "Dead-lettered event {} of order {}: {}, {}",
                email.eventId(),
                email.envelope().orderId(),
                failure.cause(),
                failure.detail());
          }
          return outcome;
        });
  }
}
