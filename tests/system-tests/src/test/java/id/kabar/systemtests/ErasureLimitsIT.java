package id.kabar.systemtests;

import static id.kabar.localstack.Service.NOTIFICATION_SERVICE;
import static id.kabar.localstack.Service.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.localstack.LocalStack;
import id.kabar.systemtests.Script.Run;
import id.kabar.testservers.OnlyInProof;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Isolated;

/** With the heaps of the containers, {@code kabar erase} finishes for an employee's address. */
@OnlyInProof(
    name = "limits",
    coveredBy = {"EraseTest", "ErasureIT", "CustomersDataIT"})
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Isolated("it reports how long the erasure takes")
class ErasureLimitsIT {

  private static final Map<String, Object> REASON = Map.of("reason", "an erasure");

  private Kabar kabar;
  private ShippedHeaps heaps;
  private String employee;

  @BeforeAll
  void start() {
    LocalStack stack =
        LocalStack.onFreePorts(Path.of("target", "stack-erasure").toAbsolutePath()).withOneRelay();
    heaps = new ShippedHeaps(stack);
    stack.wipe();
    stack.start();
    kabar = new Kabar(stack);
  }

  @AfterAll
  void stop() {
    kabar.close();
  }

  @BeforeEach
  void pauseSending() throws IOException {
    employee = newAddress();
    kabar.operate(NOTIFICATION, "/provider/pause", REASON);
    heaps.reset();
  }

  @Test
  void erases60000Notices() throws Exception {
    givenSentNotices(59_999);
    Map<String, ?> message = Map.of("subject", "A new order", "text", "Please pack it.");
    report("/emails", Map.of("key", "last", "to", employee, "message", message));
    awaitWaitingEmailToEmployee();

    long begun = System.nanoTime();
    String output = erase("--all");

    System.out.printf(
        "FIGURE: erasure of 60,000 notices: %s s, peak MiB after a collection: order-service %s, notification-service %s%n",
        Duration.ofNanos(System.nanoTime() - begun).toSeconds(),
        heaps.peakAfterCollection(ORDER_SERVICE),
        heaps.peakAfterCollection(NOTIFICATION_SERVICE));
    assertThat(output).contains("Erased 60000 requested emails", " 1 waiting email ");
    assertThat(kabar.databases().columnsWith(employee)).isEmpty();
  }

  @Test
  void keptOrdersWaitingEmailIsSentAfterTwoSlices() throws Exception {
    givenSentNotices(10_001);
    String customer = newAddress();
    report("/payments", Map.of("orderNumber", "K", "customerEmail", employee, "totalAmount", 9));
    awaitWaitingEmailToEmployee();
    report("/corrections", Map.of("orderNumber", "K", "customerEmail", customer));

    assertThat(erase("--former-only")).contains("Erased 10001 requested emails", "Kept 1 order");

    assertThat(kabar.databases().columnsWith(employee)).isEmpty();
    kabar.operate(NOTIFICATION, "/provider/resume", REASON);
    Kabar.patiently("the inbox is empty").until(kabar.databases()::inboxIsEmpty);
    assertThat(kabar.provider().acceptedFor(customer)).isOne();
    assertThat(kabar.provider().acceptedFor(employee)).isZero();
    assertThat(heaps.logSinceReset(NOTIFICATION_SERVICE).lines())
        .filteredOn(line -> line.contains("erased a customer"))
        .hasSize(2);
  }

  @Test
  void notificationServiceAccepts800000KeptIds() {
    var random = new Random(1);
    List<UUID> kept =
        Stream.generate(() -> new UUID(random.nextLong(), random.nextLong()))
            .limit(800_000)
            .toList();

    var erased =
        kabar.operate(
            NOTIFICATION, "/erasures", Map.of("addresses", List.of(employee), "kept", kept));

    assertThat(erased.required("matched").asBoolean()).isFalse();
  }

  /** Each is about another customer's order. Their ids are low, so they fill the first slices. */
  private void givenSentNotices(int count) {
    kabar
        .databases()
        .jdbc(kabar.stack().jdbcUrl("orders"))
        .sql(
            """
            with placed as (
              insert into orders (id, version, customer_email, total_amount, currency, status, created_at, paid_at)
              select gen_random_uuid(), 1, n || '@example.com', 9, 'EUR', 'PAID', now(), now()
              from generate_series(1, :count) n
              returning id
            ), notices as (
              insert into email_request (id, event_id, kind, key, order_id, recipient, data, order_paid, sequence, created_at)
              select overlay(id::text placing '00000000' from 1)::uuid, gen_random_uuid(), 'notice', id, id, :to,
                     '{"note": "Please pack it."}', true, 2, now()
              from placed
              returning *
            )
            insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, payload, created_at, partition, "offset")
            select event_id, 0, 'Order', order_id, 'EmailRequested',
                   json_build_object('emailId', id, 'customerEmail', recipient, 'otherRecipient', true), now(), 0, 0
            from notices;
            analyze
            """)
        .param("count", count)
        .param("to", employee)
        .update();
  }

  private void awaitWaitingEmailToEmployee() {
    var waiting =
        kabar
            .databases()
            .jdbc(kabar.stack().jdbcUrl("notifications"))
            .sql("select count(*) from inbox where position(convert_to(?, 'UTF8') in payload) > 0")
            .param(employee);
    Kabar.patiently("the email is waiting").until(() -> waiting.query(Long.class).single() == 1);
  }

  private String erase(String scope) throws IOException, InterruptedException {
    List<String> command = List.of("./kabar", "erase", "--address", employee, scope);
    Run run = Script.run(Script.selecting(kabar.stack()), command, 900);
    assertThat(run.code()).as("%.1000s", run.output()).isZero();
    return run.output();
  }

  private void report(String path, Map<String, ?> body) {
    kabar.shop().orders().post(path, body);
  }

  private static String newAddress() {
    return UUID.randomUUID() + "@" + Shop.CUSTOMERS;
  }
}
