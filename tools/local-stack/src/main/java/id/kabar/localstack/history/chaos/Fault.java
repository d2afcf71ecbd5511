package id.kabar.localstack.history.chaos;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import id.kabar.localstack.InstanceName;
import id.kabar.localstack.Service;
import id.kabar.localstack.history.chaos.Experiment.Options.FaultKind;
import id.kabar.localstack.history.chaos.FaultInjector.Link;
import id.kabar.localstack.servers.ServerProcess;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * One way to break a stack, and to mend it again.
 *
 * @param claims faults that have one of these in common are never in force at the same time
 * @param parties whose work it hinders
 */
record Fault(
    FaultKind kind,
    String name,
    Set<String> claims,
    Set<String> parties,
    Consumer<FaultInjector> breaks,
    Consumer<FaultInjector> mends) {

  /** One of a service's processes, or of all those that usually run. */
  private Fault(
      FaultKind kind,
      String name,
      List<InstanceName> victims,
      Consumer<FaultInjector> breaks,
      Consumer<FaultInjector> mends) {
    this(
        kind,
        name,
        victims.stream().map(InstanceName::toString).collect(toSet()),
        Set.of(victims.getFirst().service().label()),
        breaks,
        mends);
  }

  static Fault kill(InstanceName victim) {
    return process(FaultKind.KILL, "SIGKILL", victim, ServerProcess::kill, ServerProcess::launch);
  }

  static Fault freeze(InstanceName victim) {
    return process(FaultKind.FREEZE, "SIGSTOP", victim, ServerProcess::freeze, ServerProcess::thaw);
  }

  /** SIGTERM, or what the server takes for an orderly stop. */
  static Fault stop(InstanceName victim) {
    return process(FaultKind.STOP, "SIGTERM", victim, ServerProcess::stop, ServerProcess::launch);
  }

  static Fault restart(InstanceName victim) {
    return process(
        FaultKind.RESTART, "restart", victim, ServerProcess::stop, ServerProcess::launch);
  }

  private static Fault process(
      FaultKind kind,
      String what,
      InstanceName victim,
      Consumer<ServerProcess> breaks,
      Consumer<ServerProcess> mends) {
    return new Fault(
        kind,
        what + " " + victim,
        List.of(victim),
        injector -> breaks.accept(injector.process(victim)),
        injector -> mends.accept(injector.process(victim)));
  }

  /** The clock of one process, against everybody else's. */
  static Fault clock(InstanceName victim, int hours) {
    return new Fault(
        FaultKind.CLOCK,
        String.format(Locale.ROOT, "clock of %s %+d h", victim, hours),
        List.of(victim),
        injector -> injector.clocks().set(victim, hours),
        injector -> injector.clocks().set(victim, 0));
  }

  /** A fault of the email stub, which forgets it when it dies. */
  static Fault provider(String json) {
    return new Fault(
        FaultKind.PROVIDER,
        "provider " + json,
        List.of(Service.EMAIL_STUB.number(1)),
        injector -> injector.breakProvider(json),
        FaultInjector::mendProvider);
  }

  /** Not a byte is left where a server keeps its data. */
  static Fault diskFull(Service service) {
    return new Fault(
        FaultKind.DISKFULL,
        "disk of %s full".formatted(service),
        List.of(service.number(1)),
        injector -> injector.disk(service).fill(),
        injector -> {
          injector.disk(service).free();
          injector.process(service.number(1)).launch(); // a full disk may have ended it
        });
  }

  /** More or fewer instances, one number after the other. */
  static Fault scale(Service service, List<Integer> counts) {
    String numbers = counts.stream().map(String::valueOf).collect(joining(", then "));
    return new Fault(
        FaultKind.SCALE,
        "scale %s to %s".formatted(service, numbers),
        usual(service),
        injector -> counts.forEach(count -> injector.stack().scale(service, count)),
        injector -> injector.stack().scale(service, Schedule.USUAL));
  }

  /** SIGKILL for all instances, and a start on all that has piled up meanwhile. */
  static Fault absence(Service service) {
    return new Fault(
        FaultKind.ABSENCE,
        "SIGKILL every " + service,
        usual(service),
        injector -> injector.stack().instances(service).forEach(ServerProcess::kill),
        injector -> injector.stack().instances(service).forEach(ServerProcess::launch));
  }

  private static List<InstanceName> usual(Service service) {
    return List.of(service.number(1), service.number(Schedule.USUAL));
  }

  /** A proxy that is not whole. */
  static Fault network(Link link, TcpProxy.Condition condition) {
    String how = condition.name().toLowerCase(Locale.ROOT).replace('_', '-');
    return new Fault(
        FaultKind.NETWORK,
        "network %s: %s".formatted(link, how),
        Set.of(link.name()),
        link.parties(),
        injector -> injector.proxy(link).become(condition),
        injector -> injector.proxy(link).become(TcpProxy.Condition.WHOLE));
  }

  /** A transaction that has written and read, and does not end. */
  static Fault longTransaction(String database) {
    String name = "long transaction in " + database;
    return new Fault(
        FaultKind.LONGTRANSACTION,
        name,
        Set.of(name),
        Set.of(),
        injector -> injector.holdTransaction(database),
        injector -> injector.endTransaction(database));
  }

  @Override
  public String toString() {
    return name;
  }
}
