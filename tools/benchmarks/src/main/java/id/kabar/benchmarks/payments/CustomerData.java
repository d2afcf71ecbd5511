package id.kabar.benchmarks.payments;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.servers.Java;
import id.kabar.localstack.servers.Ports;
import id.kabar.serviceclient.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The time of {@code kabar export} and {@code kabar erase} for an address with many orders. */
public final class CustomerData implements Workload {

  private static final int WARM_UP_ORDERS = 2_000;

  private @Nullable Shop shop;
  private List<String> cli = List.of();

  @Override
  public String name() {
    return "customer-data";
  }

  @Override
  public String description() {
    return """
    `kabar export` and then `kabar erase` run for one address, which has as many orders as the variant says. Each order has \
    three items, a parcel, a requested email and three sent emails. A time includes the start of the CLI, and the buffers \
    are those of all statements in both databases meanwhile.\
    """;
  }

  @Override
  public List<String> variants() {
    return List.of("2000-orders", "20000-orders");
  }

  @Override
  public int seconds(Plan plan) {
    return 40;
  }

  @Override
  public void prepare(List<String> variants, Bench bench) throws Exception {
    String password = UUID.randomUUID().toString();
    int port = Ports.free();
    ShopLauncher launcher = ShopLauncher.ofJars(bench, Variant.KABAR, name());
    Shop started = launcher.startForBacklog(Map.of("OPERATOR_PASSWORD", password));
    shop = started;
    launcher.replaceConsumer(Map.of("SERVER_PORT", port, "OPERATOR_PASSWORD", password));
    Path passwordFile = Files.writeString(started.folder().resolve("data/password"), password);
    cli =
        Java.quickCommand(
            "-Xmx192m", // as in the script `kabar`
            "-Dkabar.checkout=" + bench.checkout(),
            "-cp",
            bench.classPath("tools/developer-cli", "developer-cli.jar"),
            "id.kabar.cli.Kabar",
            "--orders-url=" + started.orders(),
            "--notifications-url=http://127.0.0.1:" + port,
            "--user=operator",
            "--password-file=" + passwordFile);
    measure(started, WARM_UP_ORDERS);
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    return measure(requireNonNull(shop), Integer.parseInt(variant.replace("-orders", "")));
  }

  private Sample measure(Shop running, int orders) throws IOException, SQLException {
    String address = UUID.randomUUID() + "@example.com";
    insert(running, "orders", "customer-orders.sql", address, orders);
    insert(running, "notifications", "customer-emails.sql", address, orders);
    Sample sample = new Sample();
    JsonNode export = time(running, sample, "export", "--address", address);
    JsonNode erasure = time(running, sample, "erase", "--address", address, "--json");
    if (export.required("orders").size() != orders
        || export.required("requestedEmails").size() != orders
        || erasure.at("/orderService/orders").asInt() != orders) {
      sample.reject("orders or emails were missed");
    }
    endRepeatedErasures(running, address, orders);
    return sample;
  }

  private static void insert(Shop running, String database, String file, String address, int orders)
      throws IOException, SQLException {
    try (InputStream script = requireNonNull(CustomerData.class.getResourceAsStream(file));
        Connection superuser = running.postgres().connect(database);
        Statement statement = superuser.createStatement()) {
      statement.execute("set session_replication_role = replica"); // skips the foreign keys
      statement.execute(
          new String(script.readAllBytes(), UTF_8)
              .replace(":address", "'" + address + "'")
              .replace(":orders", Integer.toString(orders)));
    }
  }

  /** Runs a command of the CLI, and returns its output. */
  private JsonNode time(Shop running, Sample sample, String name, String... options)
      throws IOException, SQLException {
    List<String> command = new ArrayList<>(cli);
    command.add(name);
    command.addAll(List.of(options));
    StatementCounts counts = StatementCounts.fromNow(running.postgres());
    long start = System.nanoTime();
    Programs.Result result = Programs.run(running.folder(), command, Duration.ofMinutes(10));
    sample.put(name + " s", (System.nanoTime() - start) / 1e9);
    if (result.code() != 0) {
      throw new IllegalStateException("kabar %s failed: %s".formatted(name, result.errors()));
    }
    sample.put(name + " buffers", (double) counts.buffers());
    counts.writeProfile(running.folder().resolve(name + "-statements.csv"));
    return JsonMapper.shared().readTree(result.output());
  }

  /** notification-service repeats an erasure for two minutes, which would slow the next run. */
  private static void endRepeatedErasures(Shop running, String address, int orders)
      throws SQLException {
    String listed =
        "select count(*) from corrected_order where order_id in (select md5('%s' || generate_series(1, %s))::uuid)"
            .formatted(address, orders);
    try (Connection superuser = running.postgres().connect("notifications");
        Statement statement = superuser.createStatement()) {
      Shop.await("the list of erased orders", () -> count(statement, listed) == orders);
      statement.execute("truncate corrected_order_task");
    }
  }

  private static long count(Statement statement, String query) {
    try (ResultSet row = statement.executeQuery(query)) {
      row.next();
      return row.getLong(1);
    } catch (SQLException e) {
      throw new IllegalStateException("Failed to count the erased orders", e);
    }
  }

  @Override
  public void finish() throws IOException {
    if (shop != null) {
      shop.close();
      shop = null;
    }
  }
}
