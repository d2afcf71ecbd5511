package id.kabar.notification.sending;

import id.kabar.notification.inbox.Batch;
import id.kabar.notification.inbox.ClaimRequest;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Claims;
import id.kabar.notification.inbox.Enqueued;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.provider.EmailProviders;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Claims emails as the sending state, the free capacity and the rate limit allow. */
@Component
public class Sender {

  /** How far ahead of its rate limit slot an email is claimed: two polls. */
  private static final Duration MAX_SLOT_WAIT = Duration.ofSeconds(1);

  private final Inbox inbox;
  private final Claims claims;
  private final Dispatcher dispatcher;
  private final SendingState sending;
  private final Routes routes;
  private final RateLimit rateLimit;
  private final TransactionTemplate transaction;
  private final Duration claimLifetime;

  /** Whether the inbox may hold due emails that are not claimed. */
  private volatile boolean backlog;

  Sender(
      Inbox inbox,
      Claims claims,
      Dispatcher dispatcher,
      SendingState sending,
      Routes routes,
      RateLimit rateLimit,
      TransactionTemplate transaction,
      EmailProviders providers) {
    this.inbox = inbox;
    this.claims = claims;
    this.dispatcher = dispatcher;
    this.sending = sending;
    this.routes = routes;
    this.rateLimit = rateLimit;
    this.transaction = transaction;
    this.claimLifetime = providers.claimLifetime();
  }

  /** Adds emails to the inbox. The same statement claims those that can be sent at once. */
  public void take(Batch batch) {
    int capacity =
        backlog || rateLimit.isEnabled()
            ? 0
            : dispatcher.reserve(routes.primary(), batch.emails().size());
    Enqueued enqueued;
    try {
      enqueued = inbox.enqueue(batch, request(capacity));
      dispatcher.dispatch(enqueued.claimed());
    } finally {
      dispatcher.release(capacity);
    }
    if (enqueued.added() > enqueued.claimed().size()) {
      backlog = true;
      dispatcher.wakeUp();
    }
  }

  /** Picks up what time and other instances have changed. */
  void poll() {
    sending.refresh();
    backlog = true;
  }

  /** Returns whether any email was claimed. */
  boolean claimDue() {
    if (!backlog) {
      return false;
    }
    backlog = false;
    return switch (sending.status().mode()) {
      case ACTIVE -> withCapacity(routes.primary(), limit -> claimForPrimary(limit, claims::claim));
      case PROBING -> claimProbe(claims::claimProbe) || claimForFallback();
      case SUSPENDED -> {
        if (!dispatcher.isIdle()) {
          backlog = true; // the result of a probe may allow the next one
        }
        yield claimProbe(claims::claimUntriedProbe) || claimForFallback();
      }
    };
  }

  private boolean claimProbe(Function<ClaimRequest, List<ClaimedEmail>> claim) {
    if (!claimForPrimary(1, claim)) {
      return false;
    }
    sending.refresh(); // the probe's lease has suspended sending again
    return true;
  }

  private boolean claimForPrimary(int limit, Function<ClaimRequest, List<ClaimedEmail>> claim) {
    return rateLimit.isEnabled()
        ? claimWithinRate(limit, claim)
        : dispatch(claim.apply(request(limit)), limit);
  }

  private boolean claimForFallback() {
    Route fallback = routes.activeFallback().orElse(null);
    return fallback != null
        && withCapacity(
            fallback,
            limit ->
                dispatch(
                    claims.claimForFallback(request(limit), fallback.provider().identity()),
                    limit));
  }

  private boolean withCapacity(Route route, Predicate<Integer> claim) {
    int capacity = dispatcher.reserve(route, Integer.MAX_VALUE);
    if (capacity == 0) {
      backlog = true; // the next result frees capacity
      return false;
    }
    try {
      return claim.test(capacity);
    } finally {
      dispatcher.release(capacity);
    }
  }

  private boolean dispatch(List<ClaimedEmail> emails, int limit) {
    dispatcher.dispatch(emails);
    if (emails.size() == limit) {
      backlog = true;
    }
    return !emails.isEmpty();
  }

  /** Claims and reserves slots in one transaction, so that no slot is reserved and left unused. */
  private boolean claimWithinRate(int limit, Function<ClaimRequest, List<ClaimedEmail>> claim) {
    record Scheduled(List<ClaimedEmail> emails, Duration delay) {}
    Scheduled scheduled =
        transaction.execute(
            _ -> {
              int slots = Math.min(limit, rateLimit.slotsWithin(MAX_SLOT_WAIT));
              List<ClaimedEmail> emails = slots == 0 ? List.of() : claim.apply(request(slots));
              if (emails.size() == slots) {
                backlog = true;
              }
              return new Scheduled(emails, rateLimit.reserve(emails.size()));
            });
    dispatcher.dispatch(scheduled.emails(), scheduled.delay(), rateLimit.interval());
    return !scheduled.emails().isEmpty();
  }

  private ClaimRequest request(int limit) {
    return new ClaimRequest(limit, claimLifetime, routes.markedAtClaim());
  }
}
