package id.kabar.benchmarks.payments;

import id.kabar.benchmarks.Bench;
import id.kabar.benchmarks.Workload;
import id.kabar.benchmarks.report.Latencies;
import id.kabar.benchmarks.report.Sample;
import id.kabar.localstack.LocalStack;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** What people wait for, with the usual data and with ten times as much. */
public final class Size implements Workload {

  private static final int USUAL = 1_000_000;
  private static final int CALLS = 200;
  private static final Duration TIMEOUT = Duration.ofMinutes(2);

  // Ten orders per customer. Half have a sent email, a tenth waits for one until tomorrow.
  private static final String ORDERS =
      """
      insert into orders (id, version, customer_email, total_amount, currency, status, created_at, paid_at)
      select ('00000000-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid, 1, 'customer' || n / 10 || '@example.com',
        15000000, 'IDR', 'PAID', now(), now()
      from generate_series(1, ${orders}) n;
      vacuum analyze orders;
      """;

  private static final String EMAILS =
      """
      insert into processed_event (event_id, order_id, state, attempts, provider_message_id, sent_at)
      select id, id, 'SENT', 1, id, now()
      from (select ('00000000-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid as id from generate_series(1, ${orders} / 2) n);
      insert into inbox (event_id, order_id, since, due_at, payload, headers)
      select id, id, now(), now() + interval '1 day', '{}', '{}'
      from (select ('00000000-0000-7000-8000-' || lpad(to_hex(n), 12, '0'))::uuid as id
        from generate_series(${orders} / 2 + 1, ${orders} / 2 + ${orders} / 10) n);
      vacuum analyze processed_event;
      vacuum analyze inbox;
      """;

  @Override
  public String name() {
    return "size";
  }

  @Override
  public String description() {
    return """
    All of Kabar with a million orders, half a million sent emails and 100,000 unsent ones, then with ten times as many (a \
    tenth of both in a quick run): medians of %d calls each for a page in the middle of all orders, a customer's orders \
    and an order's email; a start of order-service and notification-service; and one payment until its email.\
    """
        .formatted(CALLS);
  }

  @Override
  public List<String> variants() {
    return List.of("usual", "ten-times");
  }

  @Override
  public int seconds(Plan plan) {
    return plan.whole() ? 360 : 90;
  }

  @Override
  public Sample run(String variant, Bench bench) throws Exception {
    int orders = bench.full(USUAL, USUAL / 10) * (variant.equals("usual") ? 1 : 10);
    LocalStack stack =
        LocalStack.onFreePorts(
            bench.servers().folder().resolve("size-%s-%d".formatted(variant, bench.repeat())));
    stack.start();
    try {
      fill(stack, "orders", "order_service", orders, ORDERS);
      fill(stack, "notifications", "notification_service", orders, EMAILS);
      Sample sample = new Sample();
      for (String service : List.of("order-service", "notification-service")) {
        stack.instance(service).stop();
        long start = System.nanoTime();
        stack.start(service);
        sample.put(service + " start s", (System.nanoTime() - start) / 1e9);
      }
      ServiceClient shop = ServiceClient.of(stack.orders());
      ServiceClient operator =
          ServiceClient.asOperator(
              stack.management("notification-service"), stack.operatorPassword());
      String page = String.valueOf(shop.get("/orders").path("next").asString());
      String order = "00000000-0000-7000-8000-%012x".formatted(orders / 4);
      sample
          .put("page ms", median(shop, "/orders?limit=100&after=" + page))
          .put(
              "customer ms",
              median(shop, "/orders?customerEmail=customer%d@example.com".formatted(orders / 20)))
          .put("email ms", median(operator, "/orders/" + order))
          .put("pay to email ms", payToEmail(stack, shop));
      return sample;
    } finally {
      stack.stop();
      stack.wipe();
    }
  }

  private static void fill(LocalStack stack, String database, String owner, int orders, String sql)
      throws SQLException {
    try (Connection connection =
            DriverManager.getConnection(stack.jdbcUrl(database), owner, owner);
        Statement statement = connection.createStatement()) {
      for (String one : sql.replace("${orders}", Integer.toString(orders)).split(";\\s*", -1)) {
        if (!one.isBlank()) {
          statement.execute(one); // each by itself: vacuum takes part in no transaction
        }
      }
    }
  }

  private static double median(ServiceClient client, String path) {
    double[] millis = new double[CALLS];
    for (int call = -CALLS; call < CALLS; call++) { // the first half warms up
      long start = System.nanoTime();
      client.get(path);
      if (call >= 0) {
        millis[call] = (System.nanoTime() - start) / 1e6;
      }
    }
    return new Latencies(millis).at(0.5);
  }

  private static double payToEmail(LocalStack stack, ServiceClient shop)
      throws InterruptedException, IOException {
    double[] millis = new double[20];
    for (int n = 0; n < millis.length; n++) {
      String address = "new%d@example.com".formatted(n);
      Object order = Map.of("customerEmail", address, "totalAmount", 15_000_000);
      shop.post(
          "/orders/%s/pay".formatted(shop.post("/orders", order).required("id").asString()), null);
      long paid = System.nanoTime();
      awaitEmail(stack, address);
      millis[n] = (System.nanoTime() - paid) / 1e6;
    }
    return new Latencies(millis).at(0.5);
  }

  private static void awaitEmail(LocalStack stack, String address)
      throws InterruptedException, IOException {
    ServiceClient stub = ServiceClient.of(stack.emailStub());
    Instant deadline = Instant.now().plus(TIMEOUT);
    while (stub.get("/__admin/inbox?address=" + address).toString().indexOf(address) < 0) {
      if (Instant.now().isAfter(deadline)) {
        throw new IOException("no email for " + address);
      }
      TimeUnit.MILLISECONDS.sleep(1);
    }
  }
}
