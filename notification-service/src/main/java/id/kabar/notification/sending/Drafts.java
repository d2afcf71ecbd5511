package id.kabar.notification.sending;

import id.kabar.notification.content.compose.EmailComposer;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.notification.provider.Outgoing;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.provider.conversion.SenderForm;
import id.kabar.notification.sending.state.Route;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Composes a message while it waits for a permit. A provider without idempotency keys has few
 * permits, and each would otherwise be idle while its message is downloaded from order-service.
 *
 * <p>Drafts only save time. An email without a usable one is composed during its attempt.
 */
@Component
class Drafts {

  private static final Logger log = LoggerFactory.getLogger(Drafts.class);

  /**
   * As a tree, an event takes up to 30 times its bytes. Every email in flight may hold one this
   * large.
   */
  static final int SMALL_EVENT_BYTES = 8 * 1024;

  /** An older draft is composed again, because its content may have expired. */
  private static final Duration MAX_AGE = Duration.ofSeconds(2);

  /**
   * What was done before the attempt.
   *
   * @param content null if only the event was parsed
   * @param startedAt by {@link System#nanoTime()}
   */
  record Draft(
      ParsedEvent event, @Nullable Outgoing content, RenderWarnings warnings, long startedAt) {}

  private final EmailComposer composer;
  private final CorrectedOrders corrected;

  /** Concurrent drafts would occupy every core, and delay the calls in flight. */
  private final ReentrantLock composing = new ReentrantLock(true);

  Drafts(EmailComposer composer, CorrectedOrders corrected) {
    this.composer = composer;
    this.corrected = corrected;
  }

  /**
   * Returns null if the email will not wait, the provider has many permits, or the event is large.
   *
   * @param claimed how many emails compete for the route's permits
   */
  @Nullable Draft composeAhead(ClaimedEmail email, Route route, int claimed) {
    if (claimed <= route.limit()
        || route.provider().supportsIdempotencyKeys()
        || email.envelope().data().length > SMALL_EVENT_BYTES) {
      return null;
    }
    long startedAt = System.nanoTime();
    Duration maxWait = route.timeToSpare();
    ParsedEvent event = ParsedEvent.of(email.envelope());
    var warnings = new RenderWarnings();
    Outgoing content = null;
    try {
      corrected.refreshAhead(); // so that the emails with a permit need not wait for that list
      if (!email.lane().isLarge() && onlyErasureCanChange(event)) {
        corrected.requireCurrent(); // may wait for order-service, so not under the lock
        content = warnings.during(() -> composeAlone(event, email.form(), maxWait)).orElse(null);
      }
    } catch (RuntimeException e) {
      log.debug(
          "Event {} has no draft; its attempt composes it again: {}",
          email.eventId(),
          e.getClass().getName());
    }
    return new Draft(event, content, warnings, startedAt);
  }

  /** Returns the message unless it is too old, or has been erased meanwhile. */
  Optional<Outgoing> use(@Nullable Draft draft) {
    if (draft == null
        || draft.content() == null
        || System.nanoTime() - draft.startedAt() > MAX_AGE.toNanos()
        || composer.isListedAsErased(draft.event().envelope())) {
      return Optional.empty();
    }
    draft.warnings().repeat();
    return Optional.of(draft.content());
  }

  /** That holds for an original message without an order, whose address cannot be corrected. */
  private static boolean onlyErasureCanChange(ParsedEvent event) {
    return event.content() instanceof Content.Message
        && event.lineage().isOriginal()
        && event.envelope().orderId().equals(event.fields().uuid("emailId"));
  }

  /** Proceeds without the lock after {@code maxWait}, so that slow drafts do not limit the rate. */
  private Optional<Outgoing> composeAlone(ParsedEvent event, SenderForm form, Duration maxWait) {
    boolean locked = false;
    try {
      locked = composing.tryLock(maxWait.toNanos(), TimeUnit.NANOSECONDS);
      return composer.compose(event, form, /* mayBeLarge= */ false);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } finally {
      if (locked) {
        composing.unlock();
      }
    }
  }
}
