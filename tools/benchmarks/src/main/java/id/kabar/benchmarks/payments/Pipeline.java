package id.kabar.benchmarks.payments;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Throughput, cost and latency from order to email. A variant stays warm between its runs. */
public final class Pipeline implements Workload {

  private static final int FIXED_RATE = 100;
  private static final Duration WARM_UP_STEP = Duration.ofSeconds(20);
  private static final int SLOW_PROVIDER_MILLIS = 100;

  private final Map<Variant, Shop> shops = new EnumMap<>(Variant.class);
  private final Map<Variant, Sample> warmUps = new EnumMap<>(Variant.class);
  private final @Nullable EarlierVersion earlier;
  private final Duration maxWarmUp;

  public Pipeline(@Nullable EarlierVersion earlier, Duration maxWarmUp) {
    this.earlier = earlier;
    this.maxWarmUp = maxWarmUp;
  }

  @Override
  public String name() {
    return "pipeline";
  }

  @Override
  public String description() {
    return """
    wrk places and pays orders on 16 connections; rates are measured up to the last email. Latency runs from an order's \
    `paid_at` to the provider's acceptance, at %d orders/s and for lone orders. `slow` is a \
    provider that takes %d ms. `before` is the version given with `--before`.\
    """
        .formatted(FIXED_RATE, SLOW_PROVIDER_MILLIS);
  }

  @Override
  public List<String> variants() {
    return Stream.of(Variant.values())
        .filter(variant -> variant != Variant.BEFORE || earlier != null)
        .map(Variant::label)
        .toList();
  }

  @Override
  public int seconds(Plan plan) {
    return (int) plan.steady().multipliedBy(4).toSeconds() + 110;
  }

  /** Warms all variants first, so that every run has the same idle variants beside it. */
  @Override
  public void prepare(List<String> variants, Bench bench) throws Exception {
    if (!Load.isAvailable()) {
      return;
    }
    for (String label : variants) {
      Variant variant = Variant.named(label);
      Shop shop = launcher(variant, bench).start();
      shops.put(variant, shop);
      warmUps.put(variant, warmUp(bench, shop));
      busyWhileIdle(shop).forEach(ServerProcess::freeze);
    }
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    if (!Load.isAvailable()) {
      return new Sample().reject(Load.UNAVAILABLE);
    }
    Shop shop = requireNonNull(shops.get(Variant.named(variant)));
    List<ServerProcess> pollers = busyWhileIdle(shop);
    pollers.forEach(ServerProcess::thaw);
    try {
      return measure(bench, shop).include("warm-up", requireNonNull(warmUps.get(shop.variant())));
    } finally {
      pollers.forEach(ServerProcess::freeze);
    }
  }

  /** An idle Debezium takes a sixth of a core, which would count against the other variants. */
  private static List<ServerProcess> busyWhileIdle(Shop shop) {
    return shop.processes().stream()
        .filter(each -> shop.variant() == Variant.DEBEZIUM && each.name().equals("relay"))
        .toList();
  }

  private static Sample measure(Bench bench, Shop shop) throws SQLException, IOException {
    Sample sample = new Sample();
    Duration whole = bench.steady();
    Duration half = Duration.ofSeconds(Math.ceilDiv(whole.toSeconds(), 2));
    String fixedRate = "at " + FIXED_RATE + "/s";
    shop.delayProvider(SLOW_PROVIDER_MILLIS);
    Sample slow = throughput(bench, shop, 2, half, "slow");
    Sample slowLatency = latency(bench, shop, Load.at(FIXED_RATE), half);
    shop.delayProvider(0);
    sample.include(fixedRate, latency(bench, shop, Load.at(FIXED_RATE), whole));
    sample.include("lone orders", latency(bench, shop, Load.LONE_ORDERS, half));
    shop.awaitReconciled();
    sample.include("two calls", throughput(bench, shop, 2, whole, "two-calls"));
    if (shop.hasPaymentsRoute()) {
      sample.include("one call", throughput(bench, shop, 1, half, "one-call"));
    }
    return sample
        .include("slow", slow)
        .include("slow, " + fixedRate, slowLatency)
        .include("memory MB", memory(shop));
  }

  private ShopLauncher launcher(Variant variant, Bench bench) throws IOException {
    String name = "pipeline-" + variant.label();
    if (variant != Variant.BEFORE) {
      return ShopLauncher.ofJars(bench, variant, name);
    }
    Path copy = bench.servers().folder().resolve(name, "data");
    Map<String, Path> jars = requireNonNull(earlier).copyTo(copy);
    return new ShopLauncher(
        bench, variant, name, copy, service -> requireNonNull(jars.get(service)));
  }

  private Sample warmUp(Bench bench, Shop shop) {
    WarmUp warmUp = new WarmUp();
    Duration fixed = bench.plan().warmUp();
    Instant start = Instant.now();
    Instant end = start.plus(requireNonNullElse(fixed, maxWarmUp));
    while (Instant.now().isBefore(end) && (fixed != null || !warmUp.isSteady())) {
      if (shop.hasPaymentsRoute()) {
        rate(bench, shop, Load.saturating(1), WARM_UP_STEP.dividedBy(6));
      }
      warmUp.add(rate(bench, shop, Load.saturating(2), WARM_UP_STEP.dividedBy(2)));
      // Small batches take other paths, and the JIT compilers get the spare CPU time.
      rate(bench, shop, Load.at(FIXED_RATE), WARM_UP_STEP.dividedBy(3));
    }
    System.out.printf(
        "Warm-up of %s in orders/s, %s: %s%n",
        shop.variant().label(), warmUp.isSteady() ? "flat" : "not yet flat", warmUp);
    Sample sample =
        new Sample().put("seconds", (double) Duration.between(start, Instant.now()).toSeconds());
    warmUp.growth().ifPresent(growth -> sample.put("final growth %", 100 * (growth - 1)));
    shop.awaitReconciled();
    return sample;
  }

  /** Ignores failed requests: a cold service may reject some or all. */
  static double rate(Bench bench, Shop shop, Load load, Duration length) {
    shop.clearEmails();
    Instant start = Instant.now();
    int paid = load.run(bench.checkout(), shop, length).paid();
    shop.awaitEmails(paid);
    return paid == 0 ? 0 : shop.awaitMailedSince(start).perSecond();
  }

  /** Call it when all earlier orders are reconciled. */
  private static Sample throughput(
      Bench bench, Shop shop, int calls, Duration length, String profile)
      throws SQLException, IOException {
    shop.clearEmails();
    StatementCounts statements = StatementCounts.fromNow(shop.postgres());
    Map<String, Double> before = shop.cpuSeconds();
    Instant start = Instant.now();

    Load.Result client = Load.saturating(calls).run(bench.checkout(), shop, length);
    shop.awaitEmails(client.paid());
    shop.awaitReconciled();

    Map<String, Double> cpu = shop.cpuSecondsSince(before);
    cpu.put("client", client.cpuSeconds());
    cpu.merge("total", client.cpuSeconds(), Double::sum);
    Shop.Mailed mailed = shop.awaitMailedSince(start);
    Sample sample = sample(client, mailed);
    cpu.forEach(
        (role, seconds) -> sample.put(role + " CPU ms/order", seconds * 1e3 / mailed.orders()));
    statements.report(mailed.orders(), sample, shop.folder().resolve(profile + ".csv"));
    return sample;
  }

  private static Sample latency(Bench bench, Shop shop, Load load, Duration length) {
    shop.clearEmails();
    Instant start = Instant.now();
    Load.Result client = load.run(bench.checkout(), shop, length);
    shop.awaitEmails(client.paid());
    Shop.Mailed mailed = shop.awaitMailedSince(start);
    return sample(client, mailed)
        .put("p50 ms", mailed.latencies().at(0.5))
        .put("p99 ms", mailed.latencies().at(0.99));
  }

  private static Sample sample(Load.Result client, Shop.Mailed mailed) {
    Sample sample = new Sample().put("orders/s", mailed.perSecond());
    return client.failed() == 0 ? sample : sample.reject(client.failed() + " requests failed");
  }

  /** Of all instances in each role, without shared memory and mapped files. */
  private static Sample memory(Shop shop) {
    Sample sample = new Sample();
    for (ServerProcess server : shop.processes()) {
      long bytes = server.process().map(OsProcess::privateMemory).orElseThrow();
      sample.figures().merge(server.name(), bytes / 1_048_576.0, Double::sum);
    }
    return sample;
  }

  @Override
  public void finish() throws IOException {
    for (Shop shop : shops.values()) {
      shop.close();
    }
    shops.clear();
  }
}
