package id.kabar.notification.sending.state;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.inbox.ClaimedEmail;
import id.kabar.notification.inbox.MarkTiming;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.settings.NotificationSettings;
import io.github.resilience4j.circuitbreaker.CircuitBreakerConfig;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Chooses between the primary and the fallback provider. */
@Component
public class Routes {

  /** Without idempotency keys, each call in flight during a crash is an unknown outcome. */
  private static final int DEFAULT_IN_FLIGHT_WITHOUT_KEYS = 10;

  private final SendingState sending;
  private final EmailKinds kinds;
  private final Route primary;
  private final @Nullable Route fallback;

  Routes(
      EmailProviders providers,
      EmailKinds kinds,
      SendingState sending,
      CircuitBreakerRegistry breakers,
      NotificationSettings settings,
      Environment environment,
      Clock clock) {
    boolean explicit = !environment.getProperty("notification.in-flight", "").isBlank();
    this.sending = sending;
    this.kinds = kinds;
    this.primary = route(providers.primary(), sending, settings, explicit);
    this.fallback =
        providers
            .fallback()
            .map(provider -> route(provider, fallbackState(breakers, clock), settings, explicit))
            .orElse(null);
  }

  private static Route route(
      SelectedProvider provider,
      ProviderState state,
      NotificationSettings settings,
      boolean explicit) {
    boolean limitsItself = provider.concurrencyLimit() < Integer.MAX_VALUE;
    return new Route(
        provider,
        state,
        explicit || limitsItself || provider.supportsIdempotencyKeys()
            ? settings.inFlight()
            : DEFAULT_IN_FLIGHT_WITHOUT_KEYS);
  }

  private static FallbackState fallbackState(CircuitBreakerRegistry breakers, Clock clock) {
    CircuitBreakerConfig config = breakers.circuitBreaker("email").getCircuitBreakerConfig();
    return new FallbackState(breakers.circuitBreaker("email-fallback", config), clock);
  }

  public Route primary() {
    return primary;
  }

  Optional<Route> fallback() {
    return Optional.ofNullable(fallback);
  }

  /** The fallback, if it currently takes the primary provider's emails. */
  public Optional<Route> activeFallback() {
    return fallback().filter(route -> sending.needsFallback() && route.state().isActive());
  }

  /** The primary provider's mode, or active while the fallback takes its emails. */
  public SendingMode effectiveMode() {
    return isFallbackActive() ? SendingMode.ACTIVE : sending.status().mode();
  }

  boolean isFallbackActive() {
    return activeFallback().isPresent();
  }

  public @Nullable String fallbackFailure() {
    return fallback != null && fallback.state() instanceof FallbackState state
        ? state.lastFailure()
        : null;
  }

  /** Whether waiting emails become dead letters: the hold is over and no provider takes them. */
  public boolean isGivingUp() {
    return sending.isHoldExpired() && (fallback == null || !fallback.state().isActive());
  }

  /** With a fallback, the claim cannot know which provider will get the email. */
  public MarkTiming markTiming() {
    return fallback == null && primary.provider().supportsIdempotencyKeys()
        ? new MarkTiming.AtClaim(primary.provider().identity())
        : new MarkTiming.AtHandover();
  }

  /** An email that a provider may have accepted stays with that provider. */
  public Route choose(ClaimedEmail email) {
    if (fallback == null) {
      return primary;
    }
    if (email.unknown() != null) {
      return fallback.provider().identity().equals(email.unknown().provider()) ? fallback : primary;
    }
    if (!canSend(fallback.provider(), email)) {
      return primary;
    }
    // A quiet shop has too few emails to open the breaker, so one failed attempt also counts.
    boolean unavailable =
        sending.needsFallback()
            || (sending.isUnavailableFor(email.eventId()) && !sending.status().forced());
    return unavailable && !email.probe() && fallback.state().isActive() ? fallback : primary;
  }

  /** Only a provider that lacks a capability makes it necessary to read the event here. */
  private boolean canSend(SelectedProvider provider, ClaimedEmail email) {
    if (provider.supportsAllMessages()) {
      return true;
    }
    ParsedEvent event = ParsedEvent.of(email.envelope());
    return event.content() instanceof Content.Template
        && (provider.supportsAttachments() || email.attachmentBytes() == null)
        && (provider.supportsBrands()
            || kinds.brandOf(email.envelope().type(), event.fields()) == null);
  }

  /** Checked before each call, because the state can change after the claim. */
  public boolean mayCall(Route route, ClaimedEmail email) {
    return sending.status().manual() != ManualControl.PAUSED
        && (route.state().isActive() || isProbe(route, email));
  }

  public boolean isProbe(Route route, ClaimedEmail email) {
    return email.probe() && route.equals(primary);
  }
}
