package id.kabar.notification.sending;

import id.kabar.notification.content.EmailComposer;
import id.kabar.notification.inbox.ClaimRequest;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.Claims;
import id.kabar.notification.inbox.Lane;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.sending.state.RateLimit;
import id.kabar.notification.sending.state.Route;
import id.kabar.notification.sending.state.Routes;
import id.kabar.notification.sending.state.SendingMode;
import id.kabar.notification.sending.state.SendingState;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Claims emails as the sending state, the free capacity and the rate limit allow. */
@Component
class Claimer {

  /** How far ahead of its rate limit slot an email is claimed: two polls. */
  private static final Duration MAX_SLOT_WAIT = Duration.ofSeconds(1);

  /**
   * An occasional claim without a due email keeps the statement prepared and planned. Otherwise the
   * first email after an idle period would wait for that. Not under a rate limit, where even an
   * empty claim writes.
   */
  private static final int POLLS_PER_IDLE_CLAIM = 20;

  private final Claims claims;
  private final Dispatcher dispatcher;
  private final Lanes lanes;
  private final EmailComposer composer;
  private final SendingState sending;
  private final Routes routes;
  private final RateLimit rateLimit;
  private final TransactionTemplate transaction;
  private final Duration claimLifetime;

  /** The lanes that may hold due emails that are not claimed. */
  private final Set<Lane> backlog = ConcurrentHashMap.newKeySet();

  private final BulkTurns bulkTurns = new BulkTurns();
  private long idlePolls;

  Claimer(
      Claims claims,
      Dispatcher dispatcher,
      Lanes lanes,
      EmailComposer composer,
      SendingState sending,
      Routes routes,
      RateLimit rateLimit,
      TransactionTemplate transaction,
      EmailProviders providers) {
    this.claims = claims;
    this.dispatcher = dispatcher;
    this.lanes = lanes;
    this.composer = composer;
    this.sending = sending;
    this.routes = routes;
    this.rateLimit = rateLimit;
    this.transaction = transaction;
    this.claimLifetime = providers.claimLifetime();
  }

  /** The next poll finds the bulk emails, and the large ones that a claim has moved. */
  void onEnqueued() {
    backlog.add(Lane.SMALL);
  }

  /** Picks up what time and other instances have changed. */
  void poll() {
    sending.refresh();
    backlog.clear();
    backlog.addAll(claims.dueLanes());
    if (backlog.isEmpty() && !rateLimit.isEnabled() && ++idlePolls % POLLS_PER_IDLE_CLAIM == 0) {
      backlog.add(Lane.SMALL);
    }
  }

  /** Returns whether any email was claimed. */
  boolean claimDue() {
    // The result of a probe may allow the next one.
    List<Lane> afterProbe =
        !backlog.isEmpty()
                && sending.status().mode() == SendingMode.SUSPENDED
                && !dispatcher.isIdle()
            ? List.copyOf(backlog)
            : List.of();
    boolean claimed = false;
    for (Lane lane : lanes.inTurn(/* bulk= */ true)) {
      while (claimDue(lane, bulkTurns.owedTo(lane, backlog.contains(Lane.LARGE)))) {
        claimed = true;
      }
    }
    for (Lane lane : lanes.inTurn(/* bulk= */ false)) {
      claimed |= claimDue(lane, Integer.MAX_VALUE);
    }
    bulkTurns.endBatch();
    for (Lane lane : lanes.inTurn(/* bulk= */ true)) {
      claimed |= hasUnusedTurns(lane) && claimDue(lane, Integer.MAX_VALUE);
    }
    backlog.addAll(afterProbe);
    return claimed;
  }

  private boolean claimDue(Lane lane, int turns) {
    if (turns == 0 || !backlog.remove(lane)) {
      return false;
    }
    return switch (sending.status().mode()) {
      case ACTIVE ->
          withCapacity(
              lane, turns, routes.primary(), limit -> claimForPrimary(lane, limit, claims::claim));
      case PROBING -> claimProbe(lane, claims::claimProbe) || claimForFallback(lane, turns);
      case SUSPENDED ->
          claimProbe(lane, claims::claimUntriedProbe) || claimForFallback(lane, turns);
    };
  }

  /** Whether no other email waits for the capacity that a bulk lane would take. */
  private boolean hasUnusedTurns(Lane bulk) {
    if (backlog.contains(Lane.SMALL)) {
      return false;
    }
    return !backlog.contains(Lane.LARGE)
        || (!bulk.isLarge()
            && lanes.room(Lane.LARGE, routes.activeFallback().orElseGet(routes::primary).limit())
                == 0);
  }

  private boolean claimProbe(Lane lane, Function<ClaimRequest, List<ClaimedEmail>> claim) {
    // Without a limit by permits, so that the fallback's emails do not keep a probe from starting.
    if (lanes.room(lane, Integer.MAX_VALUE) == 0 || !claimForPrimary(lane, 1, claim)) {
      return false;
    }
    sending.refresh(); // the probe's lease has suspended sending again
    return true;
  }

  private boolean claimForPrimary(
      Lane lane, int limit, Function<ClaimRequest, List<ClaimedEmail>> claim) {
    return rateLimit.isEnabled()
        ? claimWithinRate(lane, limit, claim)
        : dispatch(lane, claim.apply(request(lane, limit)), limit);
  }

  private boolean claimForFallback(Lane lane, int turns) {
    Route fallback = routes.activeFallback().orElse(null);
    return fallback != null
        && withCapacity(
            lane,
            turns,
            fallback,
            limit ->
                dispatch(
                    lane,
                    claims.claimForFallback(request(lane, limit), fallback.provider()),
                    limit));
  }

  private boolean withCapacity(Lane lane, int turns, Route route, Predicate<Integer> claim) {
    int capacity = Math.min(dispatcher.freeCapacity(route), lanes.room(lane, route.limit()));
    if (capacity == 0) {
      backlog.add(lane); // the next result frees capacity
      return false;
    }
    return claim.test(Math.min(capacity, turns));
  }

  private boolean dispatch(Lane lane, List<ClaimedEmail> emails, int limit) {
    emails.forEach(bulkTurns::onClaimed);
    dispatcher.dispatch(emails);
    if (emails.size() == limit) {
      backlog.add(lane);
    }
    return !emails.isEmpty();
  }

  /** Claims and reserves slots in one transaction, so that no slot is reserved and left unused. */
  private boolean claimWithinRate(
      Lane lane, int limit, Function<ClaimRequest, List<ClaimedEmail>> claim) {
    record Scheduled(List<ClaimedEmail> emails, Duration delay) {}
    Scheduled scheduled =
        transaction.execute(
            _ -> {
              int slots = Math.min(limit, rateLimit.slotsWithin(MAX_SLOT_WAIT));
              List<ClaimedEmail> emails =
                  slots == 0 ? List.of() : claim.apply(request(lane, slots));
              if (emails.size() == slots) {
                backlog.add(lane);
              }
              return new Scheduled(emails, rateLimit.reserve(emails.size()));
            });
    scheduled.emails().forEach(bulkTurns::onClaimed);
    dispatcher.dispatch(scheduled.emails(), scheduled.delay(), rateLimit.interval());
    return !scheduled.emails().isEmpty();
  }

  ClaimRequest request(Lane lane, int limit) {
    return new ClaimRequest(
        lane,
        limit,
        Lanes.claimLifetime(lane, claimLifetime),
        routes.markedAtClaim(),
        composer.fixedAttachmentBytes());
  }
}
