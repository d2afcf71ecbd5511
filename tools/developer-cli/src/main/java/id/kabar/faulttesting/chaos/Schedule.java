package id.kabar.faulttesting.chaos;

import id.kabar.faulttesting.chaos.Experiment.Options.FaultKind;
import id.kabar.faulttesting.chaos.FaultInjector.Link;
import id.kabar.localstack.InstanceName;
import id.kabar.localstack.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Derives the faults and their times from a seed. The same seed gives the same schedule, and a
 * shorter schedule is a prefix of a longer one.
 */
final class Schedule {

  /** The normal instance count of a scalable service. */
  static final int USUAL = 2;

  private static final Duration WARM_UP = Duration.ofSeconds(6);
  private static final List<Service> SCALABLE =
      List.of(Service.OUTBOX_RELAY, Service.NOTIFICATION_SERVICE);
  private static final List<InstanceName> TARGETS =
      List.of(
          Service.POSTGRES.number(1),
          Service.KAFKA.number(1),
          Service.EMAIL_STUB.number(1),
          Service.ORDER_SERVICE.number(1),
          Service.OUTBOX_RELAY.number(1),
          Service.OUTBOX_RELAY.number(2),
          Service.NOTIFICATION_SERVICE.number(1),
          Service.NOTIFICATION_SERVICE.number(2));
  private static final List<Link> LINKS =
      Stream.of(Link.values()).filter(link -> link != Link.ORDERS_TO_SHOP).toList();

  private static final List<String> PROVIDER_FAULTS =
      List.of(
          "{'mode':'status','status':500}",
          "{'mode':'status','status':503}",
          "{'mode':'status','status':429,'retryAfter':'3'}",
          "{'mode':'status','status':422,'address':'.','share':0.5}",
          "{'mode':'status','status':401,'share':0.3}",
          "{'mode':'status','status':409,'share':0.5}",
          "{'mode':'status','status':408}",
          "{'mode':'status','status':302}",
          "{'mode':'delay','delayMillis':2000}",
          "{'mode':'delay','delayMillis':6000}",
          "{'mode':'drip','delayMillis':6000}",
          "{'mode':'reset'}",
          "{'mode':'empty'}",
          "{'mode':'malformed'}",
          "{'mode':'garbage'}",
          "{'mode':'status','status':503,'afterAccepting':true}",
          "{'mode':'status','status':422,'address':'.','afterAccepting':true,'share':0.5}",
          "{'mode':'delay','delayMillis':6000,'afterAccepting':true}",
          "{'mode':'reset','afterAccepting':true,'share':0.5}",
          "{'mode':'empty','afterAccepting':true}",
          "{'mode':'malformed','afterAccepting':true,'share':0.5}",
          "{'mode':'garbage','afterAccepting':true,'share':0.5}");

  private Schedule() {}

  /** A fault, when it begins after the start, and how long it lasts. */
  record Injection(Duration at, Duration lasts, Fault fault) {

    Duration end() {
      return at.plus(lasts);
    }
  }

  /** Groups of faults of all kinds; each is over before the next begins. */
  static List<List<Injection>> of(long seed, Duration length) {
    Random random = new Random(seed);
    // Separate generators, so that storage and shop faults do not change a seed's other faults.
    RandomGenerator storage = new SplittableRandom(seed);
    RandomGenerator shop = new SplittableRandom(~seed);
    List<List<Injection>> groups = new ArrayList<>();
    Duration at = WARM_UP;
    while (at.compareTo(length) < 0) {
      List<Injection> group = group(random, at);
      if (!groups.isEmpty()) {
        addStorageFault(group, groups.getLast(), storage);
      }
      addShopFaults(group, shop);
      // Generated in full and then truncated, so that the length does not affect the draws.
      groups.add(group.stream().filter(it -> it.at().compareTo(length) < 0).toList());
      at = group.stream().map(Injection::end).max(Duration::compareTo).orElse(at);
      at = at.plus(millis(random, 1_000, 5_000));
    }
    return groups;
  }

  /** Extends the schedule, if necessary, up to the first fault that this machine supports. */
  static List<List<Injection>> withAtLeastOne(
      long seed, Duration length, Predicate<Fault> supported) {
    List<List<Injection>> groups = of(seed, length);
    return groups.stream().flatMap(List::stream).map(Injection::fault).anyMatch(supported)
        ? groups
        : withAtLeastOne(seed, length.plusSeconds(1), supported);
  }

  /** One to three faults that overlap. */
  private static List<Injection> group(Random random, Duration at) {
    List<Injection> group = new ArrayList<>();
    Set<String> claimed = new HashSet<>();
    int size = 1 + random.nextInt(3);
    for (int number = 0; number < size; number++) {
      Injection next = injection(random, at.plus(millis(random, 0, 3_000)));
      // Disjoint ones only: a process is not killed while it is frozen.
      if (next.fault().claims().stream().noneMatch(claimed::contains)) {
        claimed.addAll(next.fault().claims());
        group.add(next);
      }
    }
    return group;
  }

  /**
   * Adds data loss to some groups, for as long as their first fault lasts. Not during or right
   * after a clock fault: reconciliation requires synchronized clocks.
   */
  private static void addStorageFault(
      List<Injection> group, List<Injection> previous, RandomGenerator random) {
    Fault fault = random.nextBoolean() ? Fault.restore() : Fault.dropRecords();
    Injection first = group.getFirst();
    if (random.nextBoolean()
        && group.size() < 3
        && Stream.concat(previous.stream(), group.stream())
            .noneMatch(it -> it.fault().kind() == FaultKind.CLOCK)
        && first.lasts().isPositive()
        && group.stream()
            .allMatch(it -> Collections.disjoint(it.fault().claims(), fault.claims()))) {
      group.add(new Injection(first.at(), first.lasts(), fault));
    }
  }

  /** Adds the shop's faults to some groups that have room, while their first fault lasts. */
  private static void addShopFaults(List<Injection> group, RandomGenerator random) {
    Injection first = group.getFirst();
    Fault outage = Fault.shopDatabase(any(random, TcpProxy.Condition.BROKEN));
    if (random.nextBoolean() && group.size() < 3 && first.lasts().isPositive()) {
      group.add(new Injection(first.at(), first.lasts(), outage));
    }
    if (random.nextBoolean() && group.size() < 3) {
      group.add(new Injection(first.at(), Duration.ZERO, Fault.killShop()));
    }
  }

  /** Keep the order of the draws: changing it changes the schedule of every seed. */
  private static Injection injection(Random random, Duration at) {
    return switch (random.nextInt(18)) {
      case 0, 1, 2 ->
          new Injection(at, millis(random, 500, 12_000), Fault.kill(any(random, TARGETS)));
      case 3, 4 -> {
        // From a short pause to longer than every lease and session: 12 s and 20 s, 15 s and 10 s.
        int seconds = any(random, List.of(3, 8, 13, 17, 24, 35));
        yield new Injection(at, Duration.ofSeconds(seconds), Fault.freeze(any(random, TARGETS)));
      }
      case 5 -> new Injection(at, millis(random, 1_000, 10_000), Fault.stop(any(random, TARGETS)));
      case 6 -> new Injection(at, Duration.ZERO, Fault.restart(any(random, TARGETS)));
      case 7 -> {
        Service service = any(random, SCALABLE);
        var counts = List.of(List.of(1), List.of(3), List.of(4), List.of(1, Clocks.MAX_INSTANCES));
        Fault scale = Fault.scale(service, any(random, counts));
        yield new Injection(at, millis(random, 5_000, 20_000), scale);
      }
      // Long enough for hundreds of events to wait for the first instance that comes back.
      case 8 ->
          new Injection(at, millis(random, 15_000, 40_000), Fault.absence(any(random, SCALABLE)));
      case 9, 10, 11 -> {
        String json = any(random, PROVIDER_FAULTS).replace('\'', '"');
        // Sometimes longer than a record may hold its partition.
        boolean lasting = random.nextInt(5) == 0;
        Duration lasts = lasting ? millis(random, 70_000, 100_000) : millis(random, 4_000, 25_000);
        yield new Injection(at, lasts, Fault.provider(json));
      }
      case 12, 13, 14 -> {
        Link link = any(random, LINKS);
        Fault network = Fault.network(link, any(random, TcpProxy.Condition.BROKEN));
        yield new Injection(at, millis(random, 3_000, 25_000), network);
      }
      case 15 -> {
        Service service = any(random, Clocks.SERVICES);
        InstanceName target = service.number(service.scalable() ? 1 + random.nextInt(USUAL) : 1);
        Fault clock = Fault.clock(target, random.nextBoolean() ? 1 : -1);
        yield new Injection(at, millis(random, 8_000, 25_000), clock);
      }
      case 16 -> {
        Fault full = Fault.diskFull(any(random, List.of(Service.POSTGRES, Service.KAFKA)));
        yield new Injection(at, millis(random, 3_000, 10_000), full);
      }
      default -> {
        Fault transaction = Fault.longTransaction(any(random, List.of("orders", "notifications")));
        yield new Injection(at, millis(random, 15_000, 40_000), transaction);
      }
    };
  }

  private static <T> T any(RandomGenerator random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static Duration millis(Random random, int least, int most) {
    return Duration.ofMillis(least + (long) random.nextInt(most - least));
  }
}
