package id.kabar.notification.sending.state;

import static id.kabar.notification.sending.state.GivenSteps.ACTIVE;
import static id.kabar.notification.sending.state.GivenSteps.BAD_EMAIL;
import static id.kabar.notification.sending.state.GivenSteps.DENIED;
import static id.kabar.notification.sending.state.GivenSteps.DOWN;
import static id.kabar.notification.sending.state.GivenSteps.ORDINARY;
import static id.kabar.notification.sending.state.GivenSteps.PROBE;
import static id.kabar.notification.sending.state.GivenSteps.PROBE_WITH_COPY;
import static id.kabar.notification.sending.state.GivenSteps.SPENT;
import static id.kabar.notification.sending.state.GivenSteps.TOO_FAST;
import static id.kabar.notification.sending.state.GivenSteps.later;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.sending.failure.Call;
import id.kabar.notification.sending.failure.Failure;
import id.kabar.notification.sending.state.SendingStateMachine.Suspension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Explores every sequence of up to six steps, in which two instances may act in any order. */
class SendingStateMachineTest {

  private static final int LENGTH = 6;
  private static final Duration PAUSE = Duration.ofSeconds(10);
  private static final Duration LEASE = Duration.ofSeconds(15);

  private enum Kind {
    /** Only a probe in flight takes this step, which ends its lease. */
    RESULT_OF_PROBE,
    /** May end the lease of another call. */
    OVERRIDES_PROBE,
    /** Ends a lease only while sending is forced, because each call then tests the provider. */
    ORDINARY_RESULT,
    COMMAND,
    TIME,
    CLAIM_OF_PROBE
  }

  private record Step(String name, Kind kind, UnaryOperator<SendingStateMachine> transition) {}

  /** The end of the lease is null unless a probe holds it. */
  private record World(SendingStateMachine state, Instant leaseEnd) {}

  private record Move(String path, World before, Step step, World after) {}

  private static final List<Step> STEPS =
      List.of(
          new Step("probe starts", Kind.CLAIM_OF_PROBE, SendingStateMachineTest::leased),
          new Step("11 s pass", Kind.TIME, it -> later(it, Duration.ofSeconds(11))),
          new Step("accepted", Kind.ORDINARY_RESULT, it -> it.afterSuccess(ORDINARY)),
          failing("down", Kind.ORDINARY_RESULT, ORDINARY, DOWN),
          failing("too fast", Kind.ORDINARY_RESULT, ORDINARY, TOO_FAST),
          failing("denied", Kind.OVERRIDES_PROBE, ORDINARY, DENIED),
          failing("quota spent", Kind.OVERRIDES_PROBE, ORDINARY, SPENT),
          new Step("account retried", Kind.OVERRIDES_PROBE, SendingStateMachine::retryAccount),
          new Step("probe accepted", Kind.RESULT_OF_PROBE, it -> it.afterSuccess(PROBE)),
          new Step("copy accepted", Kind.RESULT_OF_PROBE, it -> it.afterSuccess(PROBE_WITH_COPY)),
          new Step("probe skipped", Kind.RESULT_OF_PROBE, SendingStateMachine::probeSkipped),
          failing("probe down", Kind.RESULT_OF_PROBE, PROBE, DOWN),
          failing("probe denied", Kind.RESULT_OF_PROBE, PROBE, DENIED),
          failing("probe too fast", Kind.RESULT_OF_PROBE, PROBE, TOO_FAST),
          failing("probe rejected", Kind.RESULT_OF_PROBE, PROBE, BAD_EMAIL),
          command(ManualControl.PAUSED),
          command(ManualControl.FORCED),
          command(ManualControl.AUTOMATIC));

  private static final List<Move> MOVES = explore();

  @Test
  void noProbeStartsUntilTheLeaseExpiresOrATransitionEndsIt() {
    assertInvariant(move -> holdsLease(move.after()), move -> !permitsProbe(move.after().state()));
  }

  @Test
  void onlyACommandEndsAnOperatorsPause() {
    assertInvariant(
        move -> isPaused(move.before().state()) && move.step().kind() != Kind.COMMAND,
        move -> move.after().state().status().reason() == SuspensionReason.MANUAL);
  }

  @Test
  void acceptedProbeOfACustomerEndsTheSuspensionOnceNoPauseRuns() {
    assertInvariant(
        move ->
            move.step().name().equals("probe accepted")
                && !isPaused(move.before().state())
                && !isThrottled(move.before().state()),
        move ->
            move.after().state().suspension() == null
                && move.after().state().status().mode() == SendingMode.ACTIVE);
  }

  @Test
  void probeWithoutAnEffectOnTheProviderLetsAnotherStart() {
    assertInvariant(
        move ->
            move.step().name().equals("probe skipped")
                && holdsLease(move.before())
                && move.before().state().manual().control() == ManualControl.AUTOMATIC
                && !isThrottled(move.before().state()),
        move -> permitsProbe(later(move.after().state(), Duration.ofMillis(1))));
  }

  private static void assertInvariant(Predicate<Move> applies, Predicate<Move> holds) {
    List<Move> cases = MOVES.stream().filter(applies).toList();
    assertThat(cases.size()).as("the moves to which it applies").isGreaterThan(50);
    assertThat(cases.stream().filter(holds.negate()).map(Move::path).findFirst()).isEmpty();
  }

  /** Sequences that lead to the same world continue alike, so only the first is followed. */
  private static List<Move> explore() {
    List<Move> moves = new ArrayList<>();
    Map<World, String> paths = Map.of(new World(ACTIVE, null), "active");
    for (int length = 0; length < LENGTH; length++) {
      Map<World, String> longer = new LinkedHashMap<>();
      paths.forEach(
          (world, path) -> {
            for (Step step : STEPS) {
              if (isPossible(step, world)) {
                var move = new Move(path + ", " + step.name(), world, step, take(step, world));
                moves.add(move);
                longer.putIfAbsent(move.after(), move.path());
              }
            }
          });
      paths = longer;
    }
    return moves;
  }

  private static boolean isPossible(Step step, World world) {
    return switch (step.kind()) {
      case CLAIM_OF_PROBE -> permitsProbe(world.state());
      case RESULT_OF_PROBE -> world.leaseEnd() != null;
      default -> true;
    };
  }

  private static World take(Step step, World world) {
    SendingStateMachine next = step.transition().apply(world.state());
    return new World(
        next,
        switch (step.kind()) {
          case CLAIM_OF_PROBE -> next.now().plus(LEASE);
          case RESULT_OF_PROBE, OVERRIDES_PROBE -> null;
          case ORDINARY_RESULT -> world.state().status().forced() ? null : world.leaseEnd();
          case COMMAND, TIME -> world.leaseEnd();
        });
  }

  /** The conditions of claim.sql, for a timed probe and for that of an untried email. */
  private static boolean permitsProbe(SendingStateMachine state) {
    Instant untried = state.suspension() == null ? null : state.suspension().untriedProbeAt();
    return state.status().mode() == SendingMode.PROBING
        || (untried != null && !untried.isAfter(state.now()) && !isPaused(state));
  }

  private static SendingStateMachine leased(SendingStateMachine state) {
    Suspension before = state.suspension();
    Suspension next = before.withTimes(state.now().plus(LEASE), null, before.accountPauseEnd());
    return new SendingStateMachine(
        state.now(), state.manual(), state.outage(), next, state.throttledUntil());
  }

  private static boolean holdsLease(World world) {
    return world.leaseEnd() != null && world.leaseEnd().isAfter(world.state().now());
  }

  private static boolean isPaused(SendingStateMachine state) {
    return state.manual().control() == ManualControl.PAUSED;
  }

  private static boolean isThrottled(SendingStateMachine state) {
    return state.throttledUntil() != null && !state.throttledUntil().isBefore(state.now());
  }

  private static Step failing(String name, Kind kind, Call call, Failure failure) {
    return new Step(name, kind, state -> state.afterFailure(call, failure, PAUSE));
  }

  private static Step command(ManualControl control) {
    return new Step(control.name(), Kind.COMMAND, state -> state.command(control, "ani", "test"));
  }
}
