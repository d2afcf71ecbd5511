package id.kabar.notification.delivery;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.NotificationSettings;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import io.github.resilience4j.circuitbreaker.CircuitBreaker.State;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import io.github.resilience4j.common.circuitbreaker.configuration.CircuitBreakerConfigCustomizer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/**
 * The one place that decides whether emails may go: by the circuit breaker, the pauses that the
 * provider asks for, the rate limit, and an operator's command, which beats the others. What one
 * instance finds out holds for all, through the row {@code provider}.
 *
 * <p>After an outage the first accepted email lets a second one go, and so on up to the limit.
 */
@Component
public class Gate {

  private static final Logger log = LoggerFactory.getLogger(Gate.class);

  private final GateTable table;
  private final CircuitBreaker breaker;
  private final NotificationSettings.Hold hold;
  private final Duration betweenCalls;
  private final int most;
  private final AtomicInteger ramp;
  private volatile Status status = Status.OPEN;

  Gate(
      GateTable table,
      CircuitBreakerRegistry breakers,
      NotificationSettings settings,
      EmailSettings email,
      MeterRegistry meters) {
    this.table = table;
    this.breaker = breakers.circuitBreaker("email");
    this.hold = settings.outage().hold();
    this.betweenCalls = email.betweenCalls();
    this.most =
        email.rateLimit() > 0
            ? Math.min(settings.inFlight(), email.rateLimit())
            : settings.inFlight();
    this.ramp = new AtomicInteger(most);
    for (Reason reason : Reason.values()) {
      Gauge.builder("notification.paused", () -> status.reason() == reason && !givingUp() ? 1 : 0)
          .tag("reason", reason.name().toLowerCase(Locale.ROOT))
          .description("Whether emails wait because of the provider or an operator")
          .register(meters);
    }
    Gauge.builder("notification.giving_up", () -> givingUp() ? 1 : 0)
        .description("Whether waiting emails are reported as dead letters: the outage is too long")
        .register(meters);
  }

  /**
   * Whether the provider may be called, as all instances see it.
   *
   * @param reason why not every email may go; null if every one may
   * @param since when that began
   * @param refusal how the provider refused us, and which settings to check; null if it did not
   * @param outage how long no email has been accepted; null if the provider works
   * @param throttled how much longer the provider asked to be left alone
   */
  public record Status(
      @JsonProperty("gate") Position position,
      @Nullable Reason reason,
      @Nullable Instant since,
      @Nullable String refusal,
      @JsonIgnore @Nullable Duration outage,
      Manual manual,
      @Nullable String manualBy,
      @Nullable String manualReason,
      @JsonIgnore Duration throttled) {

    static final Status OPEN =
        new Status(
            Position.OPEN, null, null, null, null, Manual.AUTOMATIC, null, null, Duration.ZERO);

    public boolean forced() {
      return manual == Manual.FORCED;
    }
  }

  /** Which emails may go. */
  public enum Position {
    /** All, within the limits. */
    OPEN,
    /** One, to test whether the provider has recovered. */
    PROBE,
    /** None. */
    SHUT
  }

  /** Why not every email may go. */
  public enum Reason {
    /** The provider fails: the circuit breaker is open. */
    OUTAGE,
    /** The provider refuses us, not an email: a setting has to be mended. */
    REFUSED,
    /** The provider asked for a pause. */
    THROTTLED,
    /** An operator said so. */
    MANUAL
  }

  /** What an operator has commanded; it beats everything else. */
  public enum Manual {
    /** Nothing: circuit breaker and provider decide. */
    AUTOMATIC,
    /** Emails wait, however long. */
    PAUSED,
    /** Emails are sent whatever the circuit breaker says and the provider asked for. */
    FORCED
  }

  /** The breaker's numbers are settings. */
  @Bean
  static CircuitBreakerConfigCustomizer emailBreaker() {
    return CircuitBreakerConfigCustomizer.of(
        "email",
        breaker ->
            breaker.ignoreException(
                thrown ->
                    thrown instanceof EmailNotSent notSent
                        && !notSent.failure().countsForBreaker()));
  }

  /** What was last heard. */
  public Status status() {
    return status;
  }

  /** Whether emails wait for longer than they should without somebody being told. */
  public boolean givingUp() {
    Status now = status;
    return (now.reason() == Reason.OUTAGE || now.reason() == Reason.THROTTLED)
        && now.outage() != null
        && hold.isOver(now.outage());
  }

  /** Asks what all instances know. */
  public Status look() {
    Status before = status;
    Status now = table.read();
    status = now;
    if (now.position() != Position.OPEN) {
      ramp.set(1);
    } else if (breaker.getState() == State.OPEN || breaker.getState() == State.HALF_OPEN) {
      breaker.transitionToClosedState(); // another instance has found the provider back
    }
    if (before.manual() != now.manual()) {
      log.warn("The provider is {} by order of {}", now.manual(), now.manualBy());
    }
    if (before.reason() != now.reason() && now.manual() == Manual.AUTOMATIC) {
      if (now.reason() == null) {
        log.info("Emails are sent again");
      } else if (now.refusal() != null) {
        log.error("No emails are sent: {}. They wait, and go once that is mended", now.refusal());
      } else {
        log.warn("No emails are sent: {} since {}", now.reason(), now.since());
      }
    }
    return now;
  }

  /** How many emails this instance may have on their way; none while the provider is tested. */
  public int places() {
    Status now = status;
    if (now.position() != Position.OPEN) {
      return 0;
    }
    return now.forced() ? most : Math.min(ramp.get(), most);
  }

  /**
   * Takes places in the line of all instances' calls.
   *
   * @return how long until the first of them; the others follow in equal distances
   */
  public Duration takeTurns(int calls) {
    return isRateLimited() ? table.takeTurns(betweenCalls.multipliedBy(calls)) : Duration.ZERO;
  }

  /**
   * How many calls would get their turn within a time. In a transaction, nobody else takes turns
   * until its end.
   */
  public int turnsWithin(Duration longest) {
    Duration left = longest.minus(table.takeTurns(Duration.ZERO));
    return left.isNegative() ? 0 : (int) left.dividedBy(betweenCalls) + 1;
  }

  public boolean isRateLimited() {
    return !betweenCalls.isZero();
  }

  /** The distance of two calls, of all instances together. */
  public Duration betweenCalls() {
    return betweenCalls;
  }

  void accepted(Duration took, boolean probe) {
    breaker.onSuccess(took.toNanos(), TimeUnit.NANOSECONDS);
    if (ramp.get() < most) {
      ramp.updateAndGet(now -> Math.min(now + 1, most));
    }
    if (status.outage() != null) {
      tellAll(() -> table.recovered(probe));
    }
  }

  void failed(EmailNotSent thrown, Duration took, boolean probe) {
    Failure failure = thrown.failure();
    breaker.onError(took.toNanos(), TimeUnit.NANOSECONDS, thrown);
    if (failure.pause().isPositive()) {
      tellAll(() -> table.throttle(failure.pause()));
    } else if (failure.isOurs()) { // the next email would fare no better
      tellAll(() -> table.shut(openFor(), failure.why()));
    } else if (failure.countsForBreaker()) {
      if (probe || (breaker.getState() == State.OPEN && status.reason() == null)) {
        tellAll(() -> table.shut(openFor(), null));
      }
    } else if (probe) { // it refuses this email, so it works
      tellAll(() -> table.recovered(true));
    }
  }

  private Duration openFor() {
    return Duration.ofMillis(
        breaker.getCircuitBreakerConfig().getWaitIntervalFunctionInOpenState().apply(1));
  }

  /** Without the database nothing is claimed either: what the provider answered stays true. */
  private void tellAll(Runnable news) {
    try {
      news.run();
      look();
    } catch (DataAccessException e) {
      log.warn("The state of the provider is not written down: {}", e.getClass().getSimpleName());
    }
  }
}
