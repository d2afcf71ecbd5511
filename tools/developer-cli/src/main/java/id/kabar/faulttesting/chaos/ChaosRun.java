package id.kabar.faulttesting.chaos;

import id.kabar.faulttesting.chaos.Experiment.Options;
import id.kabar.faulttesting.chaos.FaultInjector.Link;
import id.kabar.faulttesting.chaos.Schedule.Injection;
import id.kabar.faulttesting.history.Fact;
import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.Disturbance;
import id.kabar.faulttesting.history.Fact.Operation;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.faulttesting.history.Fact.Report;
import id.kabar.faulttesting.history.Sources;
import id.kabar.faulttesting.history.Verdict;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Injects the faults of a seed into a new stack under load, then reverts them. */
public final class ChaosRun {

  private static final Duration HEALING = Duration.ofMinutes(4);

  private final LocalStack stack;
  private final Options options;
  private final Consumer<String> live;
  private final Experiment experiment;
  private final FaultInjector injector;
  private final Queue<Disturbance> injected = new ConcurrentLinkedQueue<>();
  private final ExecutorService recoveries = Executors.newVirtualThreadPerTaskExecutor();
  private volatile long begun;

  /**
   * @param stack new; it is started and stopped here
   * @param live receives a line per fault
   */
  public ChaosRun(LocalStack stack, Options options, Consumer<String> live) {
    this.stack = stack;
    this.options = options;
    this.live = live;
    FaultInjector.disks(stack).forEach(Disk::unmount); // of a run that was killed
    experiment = new Experiment(stack, options, live);
    injector = new FaultInjector(stack, experiment.shop(), live);
  }

  /**
   * Stops the stack and unmounts its disks at the end, also if the JVM is terminated.
   *
   * @throws ServerFailed if the history is clean, but no fault was in place during a request
   */
  public Verdict run() {
    Runtime.getRuntime().addShutdownHook(new Thread(this::undo, "heal"));
    try {
      Verdict verdict =
          experiment.run(
              injector.url(Link.CUSTOMERS_TO_ORDERS),
              () -> {
                try (recoveries;
                    ExecutorService writing = Executors.newVirtualThreadPerTaskExecutor()) {
                  new Probes(Sources.of(stack), experiment.notes()).write(writing, options.seed());
                  breakBySchedule();
                  live.accept("Reverting all faults ...");
                  heal();
                  awaitEveryFlow();
                }
              });
      if (verdict.isCleanAndAtRest()) {
        live.accept(
            "Faults that were in place during requests: "
                + requireFaultsUnderLoad(injected, experiment.notes()));
      }
      return verdict;
    } finally {
      undo();
    }
  }

  /** Extends the load if a short schedule has kept the orders API unavailable from the start. */
  private void awaitEveryFlow() {
    if (!Polling.until(
        Duration.ofMinutes(1), Duration.ofMillis(200), () -> hasEveryFlow(experiment.notes()))) {
      live.accept("The load was too low to include every kind of order.");
    }
  }

  /** Whether the shop has committed a report, and an order was confirmed, shipped and then paid. */
  static boolean hasEveryFlow(Collection<Fact> facts) {
    Map<String, List<Action>> steps = new HashMap<>();
    for (Fact fact : facts) {
      if (fact instanceof Operation call
          && call.outcome() == Outcome.OK
          && call.subject() != null) {
        steps.computeIfAbsent(call.subject(), _ -> new ArrayList<>()).add(call.action());
      }
    }
    return steps.containsValue(List.of(Action.PLACE_TO_PAY_LATER, Action.SHIP, Action.PAY))
        && facts.stream()
            .anyMatch(it -> it instanceof Report report && report.outcome() == Outcome.OK);
  }

  /** Returns how many of the faults overlap a request; at least one must. */
  static long requireFaultsUnderLoad(Collection<Disturbance> faults, Collection<Fact> facts) {
    long count =
        faults.stream()
            .filter(fault -> facts.stream().anyMatch(fact -> overlaps(fault, fact)))
            .count();
    if (count == 0) {
      throw new ServerFailed(
          "No fault was in place during a request, so the run proves nothing. Increase --minutes or --per-second, or change --seed or --only.");
    }
    return count;
  }

  private static boolean overlaps(Disturbance fault, Fact fact) {
    return fact instanceof Operation call
        && call.requestedAt().isBefore(fault.until())
        && call.respondedAt().isAfter(fault.from());
  }

  /** Idempotent, because the shutdown hook calls it again. */
  private synchronized void undo() {
    stack.stop();
    injector.close();
  }

  /**
   * Returns when the last fault is reverted. Each group waits for the previous one, which can
   * overrun on a busy machine.
   */
  private void breakBySchedule() {
    begun = System.nanoTime();
    for (List<Injection> group :
        Schedule.withAtLeastOne(options.seed(), options.length(), injector::allows)) {
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        group.stream()
            .filter(it -> options.kinds().isEmpty() || options.kinds().contains(it.fault().kind()))
            .forEach(it -> threads.execute(() -> inject(it)));
      }
    }
  }

  private void inject(Injection injection) {
    Fault fault = injection.fault();
    Polling.pauseUntil(begun + injection.at().toNanos());
    if (!injector.allows(fault)) {
      log("skipped (not supported on this machine): " + fault);
      return;
    }
    Instant from = Instant.now();
    log("%s, for %s s".formatted(fault, injection.lasts().toMillis() / 1e3));
    boolean began = attempt(fault, fault.inject());
    Polling.pause(injection.lasts());
    boolean ended = attempt(fault, fault.revert()); // storage faults delete their data here
    var disturbance = new Disturbance(fault.toString(), fault.parties(), from, Instant.now());
    recordWhenReady(
        disturbance, starting(fault)); // a failed injection may have had a partial effect
    if (began && ended) {
      injected.add(disturbance);
    }
    log("  reverted: " + fault);
  }

  /** The processes that reverting the fault has launched, without waiting for them. */
  private List<ServerProcess> starting(Fault fault) {
    return switch (fault.kind()) {
      case KILL, STOP, RESTART, ABSENCE, DISKFULL ->
          stack.instances().entrySet().stream()
              .filter(it -> fault.claims().contains(it.getKey().toString()))
              .map(Map.Entry::getValue)
              .toList();
      default -> List.of();
    };
  }

  /** A start can take a minute on a busy machine. The schedule continues meanwhile. */
  private void recordWhenReady(Disturbance fault, List<ServerProcess> starting) {
    recoveries.execute(
        () -> {
          for (ServerProcess server : starting) {
            while (!recoveries.isShutdown()
                && stack.instances().containsValue(server)
                && !server.isReady()) {
              Polling.pause(Duration.ofMillis(500));
            }
          }
          experiment
              .notes()
              .add(new Disturbance(fault.what(), fault.parties(), fault.from(), Instant.now()));
        });
  }

  /** A fault that cannot be injected is reported, but is not a failure of Kabar. */
  private boolean attempt(Fault fault, Consumer<FaultInjector> action) {
    try {
      action.accept(injector);
      return true;
    } catch (ServerFailed e) {
      String problem = String.valueOf(e.getMessage()).lines().findFirst().orElse("");
      log("  (injection failed: %s: %s)".formatted(fault, problem));
      return false;
    }
  }

  private void log(String line) {
    live.accept(String.format(Locale.ROOT, "%7.1f s  %s", (System.nanoTime() - begun) / 1e9, line));
  }

  /**
   * Reverts all faults and waits until the normal number of instances is ready.
   *
   * @throws ServerFailed if an instance does not start
   */
  private void heal() {
    stack.instances().values().forEach(ServerProcess::thaw);
    injector.revertAll();
    long deadline = System.nanoTime() + HEALING.toNanos();
    for (Service service : Service.values()) {
      while (!revives(service, deadline)) {
        Polling.pause(Duration.ofMillis(200));
      }
    }
    injector.resetProvider();
  }

  /** Starts the instances of a service; a failed start is tolerated until the deadline. */
  private boolean revives(Service service, long deadline) {
    try {
      if (service.scalable()) {
        stack.scale(service, Schedule.USUAL);
      }
      stack.instances(service).forEach(server -> stack.start(server.name()));
      return true;
    } catch (ServerFailed notYet) {
      if (System.nanoTime() > deadline) {
        throw notYet;
      }
      return false;
    }
  }
}
