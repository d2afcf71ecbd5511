package id.kabar.benchmarks.payments;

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

  /** A checkout of another version, with its services built. */
  private static final @Nullable String BEFORE = System.getenv("KABAR_BENCH_BEFORE");

  private static final Duration WARM_UP_STEP = Duration.ofSeconds(30);
  private static final int SLOW_PROVIDER_MILLIS = 100;

  private final Map<Variant, Shop> shops = new EnumMap<>(Variant.class);

  @Override
  public String name() {
    return "pipeline";
  }

  @Override
  public String description() {
    return """
    wrk places and pays orders on 16 connections; rates are measured up to the last email. Latency runs from an order's \
    `paid_at` to the provider's acceptance, at half of the variant's own saturation rate and for lone orders. `slow` is a \
    provider that takes %d ms. `before` is the checkout in KABAR_BENCH_BEFORE.\
    """
        .formatted(SLOW_PROVIDER_MILLIS);
  }

  @Override
  public List<String> variants() {
    return Stream.of(Variant.values())
        .filter(variant -> variant != Variant.BEFORE || BEFORE != null)
        .map(Variant::label)
        .toList();
  }

  @Override
  public int seconds(Plan plan) {
    return (int) plan.steady().multipliedBy(7).toSeconds() + 120;
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    if (!Load.isAvailable()) {
      return new Sample().reject(Load.UNAVAILABLE);
    }
    Shop shop = warm(Variant.named(variant), bench);
    List<ServerProcess> pollers = busyWhileIdle(shop);
    pollers.forEach(ServerProcess::thaw);
    try {
      return measure(bench, shop);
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
    shop.delayProvider(0);
    Sample twoCalls = throughput(bench, shop, 2, "two-calls");
    sample.include("two calls", twoCalls);
    if (shop.hasPaymentsRoute()) {
      sample.include("one call", throughput(bench, shop, 1, "one-call"));
    }
    sample.include("half load", latency(bench, shop, Load.at(twoCalls.figure("orders/s") / 2)));
    sample.include("lone orders", latency(bench, shop, Load.LONE_ORDERS));
    shop.delayProvider(SLOW_PROVIDER_MILLIS);
    Sample slow = throughput(bench, shop, 2, "slow");
    sample.include("slow", slow);
    sample.include("slow, half load", latency(bench, shop, Load.at(slow.figure("orders/s") / 2)));
    return sample.include("memory MB", memory(shop));
  }

  private Shop warm(Variant variant, Bench bench) throws Exception {
    Shop shop = shops.get(variant);
    if (shop == null) {
      Path checkout =
          variant == Variant.BEFORE && BEFORE != null ? Path.of(BEFORE) : bench.checkout();
      shop = ShopLauncher.ofJars(bench, variant, checkout, "pipeline-" + variant.label()).start();
      shops.put(variant, shop);
      warmUp(bench, shop);
    }
    return shop;
  }

  private static void warmUp(Bench bench, Shop shop) {
    WarmUp warmUp = new WarmUp();
    Duration fixed = bench.plan().warmUp();
    long steps = fixed == null ? bench.full(20, 1) : fixed.dividedBy(WARM_UP_STEP);
    for (int step = 0; step < steps && (fixed != null || !warmUp.isSteady()); step++) {
      if (shop.hasPaymentsRoute()) {
        rate(bench, shop, Load.saturating(1), WARM_UP_STEP.dividedBy(6));
      }
      double rate = rate(bench, shop, Load.saturating(2), WARM_UP_STEP.dividedBy(2));
      warmUp.add(rate);
      // Small batches take other paths, and the JIT compilers get the spare CPU time.
      rate(bench, shop, Load.at(rate / 2), WARM_UP_STEP.dividedBy(3));
    }
    System.out.printf(
        "Warm-up of %s in orders/s, %s: %s%n",
        shop.variant().label(), warmUp.isSteady() ? "steady" : "not yet steady", warmUp);
  }

  /** Ignores failed requests: a cold service may reject some. */
  static double rate(Bench bench, Shop shop, Load load, Duration length) {
    shop.clearEmails();
    Instant start = Instant.now();
    shop.awaitEmails(load.run(bench.checkout(), shop, length).paid());
    return shop.awaitMailedSince(start).perSecond();
  }

  private static Sample throughput(Bench bench, Shop shop, int calls, String profile)
      throws SQLException, IOException {
    shop.awaitReconciled();
    shop.clearEmails();
    StatementCounts statements = StatementCounts.fromNow(shop.postgres());
    Map<String, Double> before = shop.cpuSeconds();
    Instant start = Instant.now();

    Load.Result client = Load.saturating(calls).run(bench.checkout(), shop, bench.steady());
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

  private static Sample latency(Bench bench, Shop shop, Load load) {
    shop.clearEmails();
    Instant start = Instant.now();
    Load.Result client = load.run(bench.checkout(), shop, bench.steady());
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
