package id.kabar.faulttesting.chaos;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import id.kabar.faulttesting.chaos.Experiment.Options.FaultKind;
import id.kabar.faulttesting.chaos.FaultInjector.Link;
import id.kabar.faulttesting.history.Sources;
import id.kabar.localstack.InstanceName;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.ServerProcess;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A fault, with the actions that inject and revert it.
 *
 * @param claims the resources it needs; faults that share one never overlap
 * @param parties the services that it affects
 */
record Fault(
    FaultKind kind,
    String name,
    Set<String> claims,
    Set<String> parties,
    Consumer<FaultInjector> inject,
    Consumer<FaultInjector> revert) {

  /** A fault of one or more instances of a service. */
  private Fault(
      FaultKind kind,
      String name,
      List<InstanceName> targets,
      Consumer<FaultInjector> inject,
      Consumer<FaultInjector> revert) {
    this(
        kind,
        name,
        targets.stream().map(InstanceName::toString).collect(toSet()),
        Set.of(targets.getFirst().service().label()),
        inject,
        revert);
  }

  static Fault kill(InstanceName target) {
    return process(FaultKind.KILL, "SIGKILL", target, ServerProcess::kill, ServerProcess::launch);
  }

  static Fault freeze(InstanceName target) {
    return process(FaultKind.FREEZE, "SIGSTOP", target, ServerProcess::freeze, ServerProcess::thaw);
  }

  /** A graceful shutdown: SIGTERM, or the server's equivalent. */
  static Fault stop(InstanceName target) {
    return process(FaultKind.STOP, "SIGTERM", target, ServerProcess::stop, ServerProcess::launch);
  }

  static Fault restart(InstanceName target) {
    return process(
        FaultKind.RESTART, "restart", target, ServerProcess::stop, ServerProcess::launch);
  }

  private static Fault process(
      FaultKind kind,
      String what,
      InstanceName target,
      Consumer<ServerProcess> inject,
      Consumer<ServerProcess> revert) {
    return new Fault(
        kind,
        what + " " + target,
        List.of(target),
        injector -> inject.accept(injector.process(target)),
        injector -> revert.accept(injector.process(target)));
  }

  /** Shifts the clock of one process. */
  static Fault clock(InstanceName target, int hours) {
    return new Fault(
        FaultKind.CLOCK,
        String.format(Locale.ROOT, "clock of %s %+d h", target, hours),
        List.of(target),
        injector -> injector.clocks().set(target, hours),
        injector -> injector.clocks().set(target, 0));
  }

  /** A fault of the email stub, which a restart of the stub would clear. */
  static Fault provider(String json) {
    return new Fault(
        FaultKind.PROVIDER,
        "provider " + json,
        List.of(Service.EMAIL_STUB.number(1)),
        injector -> injector.failProvider(json),
        FaultInjector::resetProvider);
  }

  /** Fills the disk that holds a server's data. */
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

  /** Scales a service to each instance count in turn. */
  static Fault scale(Service service, List<Integer> counts) {
    String numbers = counts.stream().map(String::valueOf).collect(joining(", then "));
    return new Fault(
        FaultKind.SCALE,
        "scale %s to %s".formatted(service, numbers),
        usual(service),
        injector -> counts.forEach(count -> injector.stack().scale(service, count)),
        injector -> injector.stack().scale(service, Schedule.USUAL));
  }

  /** Kills all instances, so that they restart with a backlog. */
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

  /** Degrades or cuts a network link. */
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

  /** Kills a shop's process right after it has committed reports. */
  static Fault killShop() {
    return new Fault(
        FaultKind.SHOPKILL,
        "SIGKILL the shop after its commit",
        Set.of("shop"),
        Set.of(),
        injector -> injector.shop().killAfterCommit(),
        _ -> {});
  }

  /** Makes the shop's database unavailable to order-service, while the shop keeps writing. */
  static Fault shopDatabase(TcpProxy.Condition condition) {
    Fault cut = network(Link.ORDERS_TO_SHOP, condition);
    return new Fault(
        FaultKind.SHOPDATABASE, cut.name, cut.claims, cut.parties, cut.inject, cut.revert);
  }

  /** Keeps a transaction open that holds a transaction id and a snapshot. */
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

  /** Copies the notifications database, and replaces it with that copy when the fault ends. */
  static Fault restore() {
    return new Fault(
        FaultKind.RESTORE,
        "notifications restored from an older copy",
        Set.of(Service.POSTGRES.number(1).toString(), longTransaction("notifications").name()),
        Set.of(Service.NOTIFICATION_SERVICE.label()),
        injector -> new DatabaseCopy(Sources.of(injector.stack())).take(),
        injector -> new DatabaseCopy(Sources.of(injector.stack())).restore());
  }

  /** Freezes the consumers, and deletes the records that they have not read before they resume. */
  static Fault dropRecords() {
    Service consumer = Service.NOTIFICATION_SERVICE;
    return new Fault(
        FaultKind.DROP,
        "unread Kafka records dropped",
        Stream.concat(usual(consumer).stream(), Stream.of(Service.KAFKA.number(1))).toList(),
        injector -> injector.stack().instances(consumer).forEach(ServerProcess::freeze),
        injector -> {
          try {
            RecordLoss.dropAll(injector.stack().bootstrapServers());
          } finally {
            injector.stack().instances(consumer).forEach(ServerProcess::thaw);
          }
        });
  }

  @Override
  public String toString() {
    return name;
  }
}
