package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.CpuTime;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Latencies;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServiceClient;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The whole way of an order: how many a second, what each costs, and how long its email takes. */
public final class Pipeline implements Workload {

  /** A checkout of another version whose services are built: one more arm. */
  private static final @Nullable String BEFORE = System.getenv("KABAR_BENCH_BEFORE");

  private static final int CALLERS = 16;
  private static final int STEADY_RATE = 100;

  /** A generator later than this sends bursts, and no rate. */
  private static final double LATEST_MILLIS = 20;

  private static final Duration RUN_IN = Duration.ofSeconds(20);
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  @Override
  public String name() {
    return "pipeline";
  }

  @Override
  public String description() {
    return """
    Orders are placed, paid and mailed by processes with the flags of ./kabar up, all on this machine. First, %d clients \
    submit orders back to back: orders/s is measured up to the last email, and \
    CPU time is per order. Then, at a fixed %d orders per second, latency is measured from the payment's response \
    to the provider's acceptance. `simple` is one application with a scheduled relay and one email at a time per \
    partition, `before` the checkout in KABAR_BENCH_BEFORE.\
    """
        .formatted(CALLERS, STEADY_RATE);
  }

  @Override
  public List<String> arms() {
    return BEFORE == null ? List.of("kabar", "simple") : List.of("kabar", "before", "simple");
  }

  @Override
  public int seconds(Plan plan) {
    return (int) plan.steady().multipliedBy(2).plus(RUN_IN).toSeconds() + 60;
  }

  @Override
  public Sample run(String arm, Bench bench) throws Exception {
    try (Shop shop = open(arm, bench)) {
      closedLoop(shop, RUN_IN);
      awaitMailed(shop, Map.of());
      Sample sample = new Sample();
      throughput(shop, bench.steady(), sample);
      latency(shop, bench.steady(), sample);
      return sample;
    }
  }

  private static Shop open(String arm, Bench bench) throws Exception {
    return switch (arm) {
      case "simple" -> Shops.simple(bench);
      case "before" -> Shops.kabar(bench, Path.of(String.valueOf(BEFORE)));
      default -> Shops.kabar(bench, null);
    };
  }

  private static void throughput(Shop shop, Duration length, Sample sample) throws Exception {
    double before = CpuTime.of(shop.processes());
    Instant start = Instant.now();
    Map<String, Instant> paid = closedLoop(shop, length);
    Map<String, Instant> mailed = awaitMailed(shop, paid);
    Instant last =
        paid.keySet().stream().map(mailed::get).max(Instant::compareTo).orElse(Instant.MAX);
    sample.put("orders/s", paid.size() / (Duration.between(start, last).toMillis() / 1e3));
    double seconds = CpuTime.of(shop.processes()) - before;
    sample.put("CPU ms/order", seconds * 1e3 / paid.size());
  }

  /** Orders come when they are due, whether or not earlier ones were served. */
  private static void latency(Shop shop, Duration length, Sample sample) throws Exception {
    double[] late = new double[(int) (STEADY_RATE * length.toSeconds())];
    Map<String, Instant> paid = new ConcurrentHashMap<>();
    ServiceClient orders = ServiceClient.of(shop.orders());
    long start = System.nanoTime();
    try (ExecutorService customers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < late.length; i++) {
        int number = i;
        long due = start + number * 1_000_000_000L / STEADY_RATE;
        Polling.pauseUntil(due);
        var _ =
            customers.submit(
                () -> {
                  late[number] = (System.nanoTime() - due) / 1e6;
                  return paid.put(buy(orders, address(number)), Instant.now());
                });
      }
    }
    Map<String, Instant> mailed = awaitMailed(shop, paid);
    Latencies emails =
        new Latencies(
            paid.entrySet().stream()
                .mapToDouble(
                    one -> Duration.between(one.getValue(), mailed.get(one.getKey())).toNanos())
                .map(nanos -> Math.max(0, nanos / 1e6)) // the email may be there before the answer
                .toArray());
    sample.put("pay to email p50 ms", emails.at(0.5)).put("pay to email p99 ms", emails.at(0.99));
    if (paid.size() < late.length) {
      sample.refuse("%d of %d orders failed".formatted(late.length - paid.size(), late.length));
    }
    double latest = new Latencies(late).at(0.99);
    if (latest > LATEST_MILLIS) {
      sample.refuse("1%% of the orders started at least %.0f ms late".formatted(latest));
    }
  }

  /** Places an order and pays it; returns its id. */
  static String buy(ServiceClient orders, String address) {
    Map<String, Object> order = Map.of("customerEmail", address, "totalAmount", 15_000_000);
    String id = orders.post("/orders", order).required("id").asString();
    orders.post("/orders/%s/pay".formatted(id), null);
    return id;
  }

  private static String address(int customer) {
    return "customer%d@example.com".formatted(customer);
  }

  /** Returns when each order was paid. */
  private static Map<String, Instant> closedLoop(Shop shop, Duration length)
      throws ExecutionException, InterruptedException {
    Map<String, Instant> paid = new ConcurrentHashMap<>();
    AtomicInteger numbers = new AtomicInteger();
    ServiceClient orders = ServiceClient.of(shop.orders());
    long end = System.nanoTime() + length.toNanos();
    List<Future<?>> callers = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(CALLERS)) {
      for (int caller = 0; caller < CALLERS; caller++) {
        callers.add(
            threads.submit(
                () -> {
                  while (System.nanoTime() < end) {
                    paid.put(buy(orders, address(numbers.incrementAndGet())), Instant.now());
                  }
                  return null;
                }));
      }
    }
    for (Future<?> caller : callers) {
      caller.get(); // a failure ends the measurement
    }
    return paid;
  }

  /** Waits until all of these have their email; with none of them, until no more emails come. */
  private static Map<String, Instant> awaitMailed(Shop shop, Map<String, Instant> paid)
      throws SQLException, InterruptedException, IOException {
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    Map<String, Instant> mailed = Map.of();
    while (System.nanoTime() < deadline) {
      int earlier = mailed.size();
      mailed = shop.mailed();
      if (paid.isEmpty() ? mailed.size() == earlier : mailed.keySet().containsAll(paid.keySet())) {
        return mailed;
      }
      TimeUnit.MILLISECONDS.sleep(paid.isEmpty() ? 2_000 : 500);
    }
    throw new IOException("emails are missing after " + PATIENCE.toMinutes() + " minutes");
  }
}
