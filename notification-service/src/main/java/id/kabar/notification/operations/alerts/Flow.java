package id.kabar.notification.operations.alerts;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one answer to "are emails flowing?", for the pages, {@code kabar doctor} and Prometheus.
 *
 * @param since when the delay or the doubt began; null if there is none
 * @param searchIncomplete whether the shop may have written emails that no search finds yet
 * @param latestEmailsFailed whether the provider has accepted no customer's email since it refused,
 *     deferred or did not respond to three recipients' emails. Mistyped addresses look the same, so
 *     this alone is no delay.
 * @param onlyTasksFail whether the state is UNKNOWN only because a periodic task keeps failing
 * @param causes the delays, and then the doubts; empty for the role support
 */
record Flow(
    State state,
    @Nullable Instant since,
    boolean searchIncomplete,
    boolean latestEmailsFailed,
    boolean onlyTasksFail,
    List<Cause> causes) {

  /** How long an event or email may wait. As in the Prometheus rule OutboxNotPublishing. */
  static final Duration LATE_AFTER = Duration.ofSeconds(60);

  private static final Set<Alert> BEFORE_SEARCH =
      Set.of(Alert.SHOP_OUTBOX_LATE, Alert.SHOP_OUTBOX_UNREADABLE, Alert.ORDER_SERVICE_UNAVAILABLE);

  /** While one of these holds, Kabar cannot rule out a delay. */
  private static final Set<Alert> DOUBTS = Set.of(Alert.RECONCILIATION_FAILING, Alert.TASK_FAILING);

  enum State {
    FLOWING,
    DELAYED,
    /** A check has failed, or a periodic task keeps failing. */
    UNKNOWN,
    /** No delay was found, but the settings turn a check off. */
    PARTLY_CHECKED
  }

  /**
   * One reason for a delay or a doubt.
   *
   * @param code null if the observation itself has failed
   * @param atProvider whether the emails wait for the provider
   */
  @Schema(name = "FlowCause")
  record Cause(
      @Nullable Alert code, String problem, String detail, String fix, boolean atProvider) {

    boolean doubt() {
      return code != null && DOUBTS.contains(code);
    }

    private static Cause of(Observation observed) {
      Alert alert = observed.alert();
      var delay =
          requireNonNullElse(observed.delay(), new Observation.Delay(null, false, alert.advice()));
      return new Cause(alert, alert.problem(), observed.cause(), delay.fix(), delay.atProvider());
    }
  }

  /** Unlike an incident, the answer follows each observation at once. */
  static Flow of(List<Observation> observed, boolean complete, boolean failed, Instant now) {
    List<Observation> delays = observed.stream().filter(each -> each.delay() != null).toList();
    List<Observation> doubts =
        observed.stream().filter(each -> DOUBTS.contains(each.alert()) && each.holds()).toList();
    List<Cause> causes = Stream.concat(delays.stream(), doubts.stream()).map(Cause::of).toList();
    if (!delays.isEmpty()) {
      return new Flow(
          State.DELAYED,
          Collections.min(
              delays.stream()
                  .map(each -> requireNonNullElse(requireNonNull(each.delay()).since(), now))
                  .toList()),
          delays.stream().map(Observation::alert).anyMatch(BEFORE_SEARCH::contains),
          failed,
          false,
          causes);
    }
    if (doubts.isEmpty()) {
      return new Flow(
          complete ? State.FLOWING : State.PARTLY_CHECKED, null, false, failed, false, causes);
    }
    boolean onlyTasks = doubts.stream().allMatch(each -> each.alert() == Alert.TASK_FAILING);
    return new Flow(State.UNKNOWN, now, false, failed, onlyTasks, causes);
  }

  static Flow unknown(Instant since, String detail) {
    String fix = "Check notification-service's database, and read the service's log.";
    var cause = new Cause(null, "The check did not complete", detail, fix, false);
    return new Flow(State.UNKNOWN, since, true, false, false, List.of(cause));
  }

  /** An outage keeps its beginning, even if its cause changes or records no time. */
  Flow after(Flow previous) {
    return state == previous.state
            && since != null
            && previous.since != null
            && previous.since.isBefore(since)
        ? new Flow(
            state, previous.since, searchIncomplete, latestEmailsFailed, onlyTasksFail, causes)
        : this;
  }

  Flow withoutCauses() {
    return new Flow(state, since, searchIncomplete, latestEmailsFailed, onlyTasksFail, List.of());
  }
}
