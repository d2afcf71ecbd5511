package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.PeakMemory;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Latencies;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.serviceclient.ServiceClient;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Small emails arrive while a backlog of the largest ones is sent. */
public final class AttachmentBacklog implements Workload {

  private static final int LARGE_EMAILS = 200;
  private static final int FILE_BYTES = 5 * 1024 * 1024;
  private static final String LARGE_RECIPIENT = "large@example.com";
  private static final int UPLOADS_AT_ONCE = 4;
  private static final int WARM_UP_EMAILS = 300;
  private static final int PROVIDER_MILLIS = 100;
  private static final Duration SMALL_INTERVAL = Duration.ofMillis(200);
  private static final Duration MAX_DRAIN = Duration.ofMinutes(10);

  @Override
  public String name() {
    return "attachments";
  }

  @Override
  public String description() {
    return """
    %d receipts with a file of 5 MiB each are requested while sending is paused. Sending then resumes, and five payments \
    per second without files arrive until the backlog is sent. The provider takes %d ms. Latency runs from a small \
    email's payment to its acceptance, first without the backlog. Memory is each process's peak since its start.\
    """
        .formatted(LARGE_EMAILS, PROVIDER_MILLIS);
  }

  @Override
  public List<String> variants() {
    return List.of("http", "smtp");
  }

  @Override
  public int seconds(Plan plan) {
    return 110;
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    String folder = "%s-%s-%s".formatted(name(), variant, bench.repeat());
    ShopLauncher launcher = ShopLauncher.ofJars(bench, Variant.KABAR, bench.checkout(), folder);
    try (Shop shop = launcher.startWithProvider(variant);
        Connection notifications = shop.postgres().connect("notifications");
        Statement sql = notifications.createStatement()) {
      pay(shop, WARM_UP_EMAILS, List.of());
      shop.awaitEmails(WARM_UP_EMAILS);
      shop.delayProvider(PROVIDER_MILLIS);
      Sample sample = new Sample();
      measureWithoutBacklog(shop, sample);
      buildBacklog(shop, sql, sample);
      measureDrain(shop, sql, sample);
      for (ServerProcess process : shop.processes()) {
        switch (process.name()) {
          case "order-service" -> sample.put("order-service MiB", PeakMemory.of(process));
          case "consumer" -> sample.put("notification-service MiB", PeakMemory.of(process));
          default -> {}
        }
      }
      return emailsWithFile(shop) == LARGE_EMAILS ? sample : sample.reject("a file is missing");
    }
  }

  private static void measureWithoutBacklog(Shop shop, Sample sample) throws InterruptedException {
    shop.clearEmails();
    Instant start = Instant.now();
    for (int payment = 0; payment < 40; payment++) {
      paySmall(shop);
    }
    report(shop.awaitMailedSince(start).latencies(), "alone", sample);
  }

  private static void buildBacklog(Shop shop, Statement sql, Sample sample) throws SQLException {
    byte[] incompressible = new byte[FILE_BYTES];
    new Random(1).nextBytes(incompressible);
    String content = Base64.getEncoder().encodeToString(incompressible);
    sql.execute("update provider set manual = 'PAUSED'");
    Instant start = Instant.now();
    pay(shop, LARGE_EMAILS, List.of(Map.of("name", "invoice.pdf", "content", content)));
    sample.put("upload s", secondsSince(start));
    Shop.await("the backlog", () -> waitingBefore(Instant.now(), sql) == LARGE_EMAILS);
  }

  private static void measureDrain(Shop shop, Statement sql, Sample sample)
      throws SQLException, InterruptedException {
    shop.clearEmails();
    Instant start = Instant.now();
    sql.execute("update provider set manual = 'AUTOMATIC'");
    while (waitingBefore(start, sql) > 0) {
      if (Instant.now().isAfter(start.plus(MAX_DRAIN))) {
        throw new IllegalStateException("Timed out waiting for the backlog to be sent");
      }
      paySmall(shop);
    }
    sample.put("drain s", secondsSince(start));
    report(shop.awaitMailedSince(start).latencies(), "with backlog", sample);
  }

  private static void paySmall(Shop shop) throws InterruptedException {
    pay(shop, 1, List.of());
    Thread.sleep(SMALL_INTERVAL);
  }

  private static void pay(Shop shop, int payments, List<Map<String, String>> files) {
    ServiceClient orders = ServiceClient.of(shop.orders()).withTimeout(Duration.ofMinutes(1));
    IntStream.range(0, payments)
        .mapToObj(
            _ ->
                Map.of(
                    "orderNumber",
                    UUID.randomUUID().toString(),
                    "customerEmail",
                    files.isEmpty() ? "small@example.com" : LARGE_RECIPIENT,
                    "totalAmount",
                    15_000_000,
                    "attachments",
                    files))
        .gather(
            Gatherers.mapConcurrent(
                UPLOADS_AT_ONCE, payment -> orders.call("POST", "/payments", payment)))
        .forEach(ServiceClient.Response::orFail);
  }

  private static long waitingBefore(Instant time, Statement sql) {
    try (ResultSet count =
        sql.executeQuery("select count(*) from inbox where since < '" + time + "'")) {
      count.next();
      return count.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to count the waiting emails", e);
    }
  }

  private static long emailsWithFile(Shop shop) {
    return shop.provider()
        .get("/__admin/inbox?address=" + LARGE_RECIPIENT)
        .required("messages")
        .valueStream()
        .filter(message -> message.at("/attachments/0/size").asInt(0) == FILE_BYTES)
        .count();
  }

  private static void report(Latencies latencies, String when, Sample sample) {
    sample.put("p50 ms " + when, latencies.at(0.5)).put("max ms " + when, latencies.at(1));
  }

  private static double secondsSince(Instant start) {
    return Duration.between(start, Instant.now()).toMillis() / 1e3;
  }
}
