package id.kabar.notification.sending.failure;

import static id.kabar.notification.inbox.FailedCalls.SEVERAL;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Tells a failing provider from a failing email by comparing one instance's recent calls. An email
 * that fails repeatedly reaches the circuit breaker once, so it cannot open the breaker alone. A
 * copy for the shop is no evidence at all: all copies go to the same few addresses. Nor is the
 * rejection of a brand's sender, or a retry after a shared refusal.
 */
public final class FailureDetector {

  private static final int MAX_TRACKED = 10_000;

  /** A domain or a word with a digit, other than the status and the enhanced status. */
  private static final Pattern VARIABLE_WORD =
      Pattern.compile(
          "(?<!\\S)(?<!^(?:HTTP|SMTP) )(?![45]\\.\\d\\.\\d+ )[^\\s\\d]*(?:\\d|\\w\\.\\w)\\S*");

  /** An email's first and latest failure of the same kind, by {@link System#nanoTime()}. */
  private record History(FailureKind kind, long since, long latest) {}

  private final CircuitBreaker breaker;
  private final SequencedMap<UUID, History> failing = new LinkedHashMap<>();

  /** Recipients that got server errors before another recipient's email was accepted. */
  private final SequencedSet<Integer> failingRecipients = new LinkedHashSet<>();

  // Evidence since the last success; each set stops growing at SEVERAL.
  private final Set<Integer> unavailableRecipients = new HashSet<>();
  private final Set<Integer> rejectedRecipients = new HashSet<>();
  private final Set<Integer> throttledRecipients = new HashSet<>();
  private String rejection = "";

  /** When the latest successful call started. */
  private long workedAt = System.nanoTime();

  /** When a rate limit last paused all emails. */
  private long throttledAt = System.nanoTime();

  public FailureDetector(CircuitBreaker breaker) {
    this.breaker = breaker;
  }

  public synchronized void onSuccess(Call call) {
    breaker.onSuccess(System.nanoTime() - call.startedAt(), TimeUnit.NANOSECONDS);
    failing.remove(call.eventId());
    if (call.shopCopy()) {
      return; // an account in a sandbox may mail only its owner
    }
    failingRecipients.addAll(unavailableRecipients);
    failingRecipients.remove(call.recipient());
    while (failingRecipients.size() > MAX_TRACKED) {
      failingRecipients.removeFirst();
    }
    worked(call.startedAt());
  }

  /** Sending has resumed, possibly after another instance's probe. */
  public synchronized void onRecovery() {
    worked(System.nanoTime());
    if (isBreakerTripped()) {
      breaker.transitionToClosedState();
    }
  }

  private void worked(long at) {
    workedAt = at - workedAt > 0 ? at : workedAt;
    unavailableRecipients.clear();
    rejectedRecipients.clear();
    throttledRecipients.clear();
  }

  /**
   * Assesses a failed call.
   *
   * @param refusal the account or quota failure for which sending is suspended, if any
   */
  public synchronized Failure onFailure(Call call, FailureReport report, @Nullable String refusal) {
    Failure failure = assess(call, report, refusal);
    return new Failure(
        failure.report(), failure.kind(), failure.affectsAll(), failure.alone(), call.sharedFor());
  }

  private Failure assess(Call call, FailureReport report, @Nullable String refusal) {
    if (call.brandRejected()) {
      return new Failure(
          report.withSettings(
              "that the provider accepts from and reply-to in the brand.properties of this email's brand"),
          FailureKind.ACCOUNT,
          false);
    }
    FailureKind kind = FailureClassifier.classify(report);
    long now = System.nanoTime();
    History before = track(call.eventId(), kind, now);
    History repeated = before != null && before.kind() == kind ? before : null;
    boolean othersSucceeded = repeated != null && workedAt - repeated.since() > 0;
    boolean isolated = othersSucceeded || call.shopCopy() || call.repeatsSharedRefusal();
    boolean connection = FailureClassifier.concernsConnection(report);
    return switch (kind) {
      case RECIPIENT, BUSY, KEY_IN_FLIGHT, KEY_CONFLICT -> new Failure(report, kind, false);
      case REJECTED, DEFERRED -> {
        FailureReport reply = Objects.requireNonNullElse(call.unmasked(), report);
        // The shared state carries the conclusion across restarts and to other instances.
        boolean suspendedForIt = isSame(refusal, report);
        boolean common =
            call.repeatsSharedRefusal()
                ? call.probe() && (suspendedForIt || isSeries(reply)) // only continues a suspension
                : !isolated
                    && FailureClassifier.isUnexplained(reply)
                    && (extendsSeries(call, reply) || suspendedForIt);
        yield new Failure(
            common && call.sharedFor() != null ? withCausesOfSharedRefusal(report) : report,
            common ? FailureClassifier.classifyCommon(reply) : kind,
            common);
      }
      case ACCOUNT -> new Failure(report, kind, connection || !isolated || isSame(refusal, report));
      case QUOTA -> {
        boolean all = isThrottledWithOthers(call) || connection || !isolated;
        yield new Failure(report, kind, all, !all && othersSucceeded);
      }
      case RATE_LIMIT -> {
        boolean shared = isThrottledWithOthers(call) || connection;
        // Under a real limit, calls also succeed in between, but other emails fail as well.
        // HTTP defines 429 as the client's limit; a mail server may limit a single recipient.
        boolean alone =
            !shared
                && repeated != null
                && throttledAt - repeated.latest() <= 0
                && (othersSucceeded || report.stage() != Stage.HTTP_REQUEST);
        boolean all = shared || !(isolated || alone);
        throttledAt = all ? now : throttledAt;
        yield new Failure(report, kind, all, alone);
      }
      case UNAVAILABLE, UNKNOWN -> {
        boolean evidence = !isolated && !failingRecipients.contains(call.recipient());
        boolean several = evidence && addAndCheck(unavailableRecipients, call.recipient());
        if (connection || several || (evidence && before == null)) {
          breaker.onError(
              System.nanoTime() - call.startedAt(), TimeUnit.NANOSECONDS, new EmailNotSent(report));
        }
        yield new Failure(report, kind, call.probe() || isBreakerTripped());
      }
    };
  }

  private static FailureReport withCausesOfSharedRefusal(FailureReport report) {
    String causes = "the server's sending limit and the waiting emails' addresses";
    return report.withSettings(
        report.settings() == null ? causes : causes + ", then " + report.settings());
  }

  /** In a backlog every email may have been throttled before, so a series counts too. */
  private boolean isThrottledWithOthers(Call call) {
    return !call.shopCopy() && addAndCheck(throttledRecipients, call.recipient());
  }

  private @Nullable History track(UUID eventId, FailureKind kind, long now) {
    History before = failing.get(eventId);
    long since = before != null && before.kind() == kind ? before.since() : now;
    failing.putLast(eventId, new History(kind, since, now));
    if (failing.size() > MAX_TRACKED) {
      failing.pollFirstEntry();
    }
    return before;
  }

  private boolean extendsSeries(Call call, FailureReport report) {
    String signature = signature(report.masked());
    if (!signature.equals(rejection)) {
      rejection = signature;
      rejectedRecipients.clear();
    }
    return addAndCheck(rejectedRecipients, call.recipient());
  }

  private boolean isSeries(FailureReport report) {
    return rejectedRecipients.size() == SEVERAL && signature(report.masked()).equals(rejection);
  }

  private static boolean isSame(@Nullable String refusal, FailureReport report) {
    return refusal != null && signature(refusal).equals(signature(report.masked()));
  }

  /**
   * Reduces a failure's description to what identifies the rejection. Servers add queue ids, host
   * names and times to otherwise identical replies.
   */
  public static String signature(String description) {
    String reply = description.split(Failure.SETTINGS_PREFIX, 2)[0];
    return VARIABLE_WORD.matcher(reply).replaceAll("#");
  }

  private static <T> boolean addAndCheck(Set<T> evidence, T value) {
    if (evidence.size() < SEVERAL) {
      evidence.add(value);
    }
    return evidence.size() >= SEVERAL;
  }

  /** Whether the provider was unavailable for this email and has accepted nothing since. */
  public synchronized boolean isUnavailableFor(UUID eventId) {
    History history = failing.get(eventId);
    return history != null
        && history.kind() == FailureKind.UNAVAILABLE
        && workedAt - history.since() < 0;
  }

  public boolean isBreakerTripped() {
    CircuitBreaker.State state = breaker.getState();
    return state == CircuitBreaker.State.OPEN || state == CircuitBreaker.State.HALF_OPEN;
  }
}
