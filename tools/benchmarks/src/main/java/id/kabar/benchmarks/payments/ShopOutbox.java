package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Latencies;
import id.kabar.benchmarks.report.Sample;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/** Latency, throughput and idle cost of the shop's outbox. Kabar stays warm between the runs. */
public final class ShopOutbox implements Workload {

  private static final int PROCESSED_ROWS = 1_000_000;
  private static final int MEAN_PAUSE_MILLIS = 200;
  private static final Duration WARM_UP_STEP = Duration.ofSeconds(3);

  private final Random pauses = new Random(1);
  private @Nullable Shop running;

  /** The last measured rate. It sizes the next backlog, so that a run's duration is predictable. */
  private double rowsPerSecond = 50;

  @Override
  public String name() {
    return "shop-outbox";
  }

  @Override
  public String description() {
    return """
    The `kabar` pipeline also reads a shop's outbox on PostgreSQL that holds a million processed rows. `lone rows` are \
    payments committed one at a time, about five per second; latency runs from the insert to the provider's acceptance. \
    `backlog` is one transaction of payments, and `HTTP` the same payloads sent to `POST /payments` on 16 connections; \
    `recorded/s` runs from the first recorded payment to the last, and `mailed/s` from the start to the last email. \
    An idle poll includes every query of Kabar in the shop's database, with planning, according to `pg_stat_statements`.\
    """;
  }

  @Override
  public List<String> variants() {
    return List.of(Variant.KABAR.label());
  }

  @Override
  public int seconds(Plan plan) {
    return (int) plan.steady().multipliedBy(5).toSeconds() + 55;
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    if (!Load.isAvailable()) {
      return new Sample().reject(Load.UNAVAILABLE);
    }
    Shop shop = warm(bench);
    Sample sample = new Sample();
    sample.include("lone rows", latency(shop, bench.steady().multipliedBy(2)));
    compareRates(bench, shop, sample);
    sample.include("idle, no rows", table(shop).whileEmpty(() -> idle(bench, shop, "idle-empty")));
    return sample.include("idle, a million rows", idle(bench, shop, "idle-million"));
  }

  private Shop warm(Bench bench) throws Exception {
    Shop shop = running;
    if (shop == null) {
      shop = ShopLauncher.ofJars(bench, Variant.KABAR, name()).startWithShopOutbox();
      running = shop;
      try {
        warmUp(bench, shop);
      } catch (Exception e) {
        finish(); // the next run must not measure a table without its processed rows
        throw e;
      }
    }
    return shop;
  }

  private void warmUp(Bench bench, Shop shop) throws SQLException, InterruptedException {
    Duration length =
        Objects.requireNonNullElse(bench.plan().warmUp(), Duration.ofSeconds(bench.full(300, 20)));
    Instant end = Instant.now().plus(length);
    drain(shop, WARM_UP_STEP);
    table(shop).addProcessedRows(PROCESSED_ROWS);
    WarmUp rates = new WarmUp();
    while (Instant.now().isBefore(end)) {
      Pipeline.rate(bench, shop, Load.saturating(1), WARM_UP_STEP);
      rates.add(drain(shop, WARM_UP_STEP).recordedPerSecond());
      latency(shop, WARM_UP_STEP.dividedBy(3)); // small batches take other paths
    }
    System.out.printf(
        "Warm-up of %s in rows/s, %s: %s%n",
        name(), rates.isSteady() ? "steady" : "not yet steady", rates);
  }

  private Sample latency(Shop shop, Duration length) throws SQLException, InterruptedException {
    shop.clearEmails();
    Map<String, Instant> inserted = new HashMap<>();
    Instant start = Instant.now();
    try (Connection connection = table(shop).connect()) {
      do {
        // Random, so that the rows arrive at every moment between two polls.
        Thread.sleep(pauses.nextInt(MEAN_PAUSE_MILLIS / 2, MEAN_PAUSE_MILLIS * 3 / 2));
        String prefix = newPrefix();
        inserted.put(prefix + "-1", Instant.now());
        ShopOutboxTable.insertPayments(connection, prefix, 1);
      } while (Instant.now().isBefore(start.plus(length)));
    }
    awaitMailed(shop, start, inserted.size());
    Latencies latencies = shop.latenciesSince(start, inserted);
    return new Sample()
        .put("rows", inserted.size())
        .put("p50 ms", latencies.at(0.5))
        .put("p99 ms", latencies.at(0.99));
  }

  /** The two take turns in going first, because the machine's speed changes over time. */
  private void compareRates(Bench bench, Shop shop, Sample sample)
      throws SQLException, IOException {
    Sample http;
    Sample backlog;
    if (bench.repeat() % 2 == 1) {
      http = http(bench, shop);
      backlog = backlog(bench, shop);
    } else {
      backlog = backlog(bench, shop);
      http = http(bench, shop);
    }
    sample.include("backlog", backlog).include("HTTP", http);
    sample.put(
        "backlog ÷ HTTP, recorded", backlog.figure("recorded/s") / http.figure("recorded/s"));
    sample.put("backlog ÷ HTTP, mailed", backlog.figure("mailed/s") / http.figure("mailed/s"));
  }

  private static Sample http(Bench bench, Shop shop) throws SQLException, IOException {
    shop.clearEmails();
    StatementCounts statements = StatementCounts.fromNow(shop.postgres());
    Instant start = Instant.now();
    Load.Result client = Load.saturating(1).run(bench.checkout(), shop, bench.steady());
    shop.awaitEmails(client.paid());
    Sample sample = rates(shop.awaitMailedSince(start));
    shop.awaitReconciled();
    statements.writeProfile(shop.folder().resolve("http.csv"));
    return client.failed() == 0 ? sample : sample.reject(client.failed() + " requests failed");
  }

  private Sample backlog(Bench bench, Shop shop) throws SQLException, IOException {
    StatementCounts statements = StatementCounts.fromNow(shop.postgres());
    Sample sample = rates(drain(shop, bench.steady()));
    shop.awaitReconciled();
    statements.writeProfile(shop.folder().resolve("backlog.csv"));
    return sample;
  }

  private static Sample rates(Shop.Mailed mailed) {
    return new Sample()
        .put("recorded/s", mailed.recordedPerSecond())
        .put("mailed/s", mailed.perSecond());
  }

  /** Commits a backlog that takes about this long, and waits for its emails. */
  private Shop.Mailed drain(Shop shop, Duration length) throws SQLException {
    shop.clearEmails();
    int rows = (int) Math.max(100, rowsPerSecond * length.toSeconds());
    Instant start = Instant.now();
    try (Connection connection = table(shop).connect()) {
      ShopOutboxTable.insertPayments(connection, newPrefix(), rows);
    }
    Shop.Mailed mailed = awaitMailed(shop, start, rows);
    rowsPerSecond = mailed.recordedPerSecond();
    return mailed;
  }

  private static Shop.Mailed awaitMailed(Shop shop, Instant start, int rows) {
    table(shop).awaitProcessed();
    shop.awaitEmails(rows);
    Shop.Mailed mailed = shop.awaitMailedSince(start);
    if (mailed.orders() != rows) {
      throw new IllegalStateException("%s payments for %s rows".formatted(mailed.orders(), rows));
    }
    return mailed;
  }

  private static Sample idle(Bench bench, Shop shop, String profile)
      throws SQLException, IOException, InterruptedException {
    Thread.sleep(Duration.ofSeconds(1)); // the first polls of a swapped table are planned again
    StatementCounts statements = StatementCounts.fromNow(shop.postgres());
    Thread.sleep(Math.max(bench.steady().toMillis() / 2, 2_000));
    Sample sample = statements.perPoll(ShopOutboxTable.READER);
    statements.writeProfile(shop.folder().resolve(profile + ".csv"));
    return sample;
  }

  private static ShopOutboxTable table(Shop shop) {
    return new ShopOutboxTable(shop.postgres());
  }

  /** As long as the prefix that {@link Load} gives its order numbers. */
  private static String newPrefix() {
    return Long.toString(System.currentTimeMillis());
  }

  @Override
  public void finish() throws IOException {
    if (running != null) {
      running.close();
      running = null;
    }
  }
}
