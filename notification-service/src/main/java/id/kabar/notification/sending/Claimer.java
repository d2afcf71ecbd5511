package id.kabar.notification.sending;

import id.kabar.notification.inbox.ClaimRequest;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Claims;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.sending.state.RateLimit;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingState;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Claims emails as the sending state, the free capacity and the rate limit allow. */
@Component
class Claimer {

  /** How far ahead of its rate limit slot an email is claimed: two polls. */
  private static final Duration MAX_SLOT_WAIT = Duration.ofSeconds(1);

  private final Claims claims;
  private final Dispatcher dispatcher;
  private final SendingState sending;
  private final Routes routes;
  private final RateLimit rateLimit;
  private final TransactionTemplate transaction;
  private final Duration claimLifetime;

  /** Whether the inbox may hold due emails that are not claimed. */
  private volatile boolean backlog;

  Claimer(
      Claims claims,
      Dispatcher dispatcher,
      SendingState sending,
      Routes routes,
      RateLimit rateLimit,
      TransactionTemplate transaction,
      EmailProviders providers) {
    this.claims = claims;
    this.dispatcher = dispatcher;
    this.sending = sending;
    this.routes = routes;
    this.rateLimit = rateLimit;
    this.transaction = transaction;
    this.claimLifetime = providers.claimLifetime();
  }

  void onEnqueued() {
    backlog = true;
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
    int capacity = dispatcher.freeCapacity(route);
    if (capacity == 0) {
      backlog = true; // the next result frees capacity
      return false;
    }
    return claim.test(capacity);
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
