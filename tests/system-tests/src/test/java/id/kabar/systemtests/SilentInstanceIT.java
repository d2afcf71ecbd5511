package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.ORDER_SERVICE;
import static id.kabar.systemtests.Kabar.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.Database;
import id.kabar.testservers.OnlyInProof;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Of two instances of each service, one gets SIGSTOP while it holds locks. Timeouts are real. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {"SessionTimeoutsIT", "DatabaseSupportIT", "ShopOutcomesIT"})
class SilentInstanceIT {

  private static final String SESSIONS =
      "select pid from pg_stat_activity where datname = current_database() and ";

  @Test
  void othersTakeOverWithinAMinuteAndNothingIsDoubledAfterwards(Kabar kabar) throws Exception {
    Database orders = database(kabar, "orders");
    Database notifications = database(kabar, "notifications");
    try (LocalStack node = secondOrderService(kabar);
        HttpClient http = HttpClient.newHttpClient()) {
      node.start(ORDER_SERVICE);
      String first = freezeWhilePostingAnOutcome(kabar, orders, notifications);

      var feed =
          HttpRequest.newBuilder(node.orders().resolve("/events"))
              .timeout(Duration.ofMinutes(2))
              .build();
      Connection holder = lock(orders, "select pg_advisory_xact_lock(hashtext('event_feed'))");
      // Each of these sessions could inherit the lock in turn.
      var requests =
          Stream.generate(() -> http.sendAsync(feed, BodyHandlers.ofString())).limit(4).toList();
      try (holder) {
        patiently("the requests wait")
            .until(
                () ->
                    orders
                            .texts(
                                SESSIONS
                                    + "wait_event = 'advisory' and application_name = 'silent'")
                            .size()
                        == 4);
        node.instance(ORDER_SERVICE).freeze();
      }
      kabar.stack().with(Service.NOTIFICATION_SERVICE, 2).instance(NOTIFICATION + "#2").launch();

      try {
        String locks =
            "select pid from pg_locks join pg_stat_activity using (pid) where locktype = 'advisory' and application_name = 'silent'";
        await("the feed is free")
            .atMost(Duration.ofMinutes(1))
            .until(() -> orders.texts(locks).isEmpty());
        String second = kabar.eventOf(kabar.shop().buy());
        String outcome = "select outcome from row_outcome where event_id = '" + second + "'";
        patiently("the next outcome is posted")
            .until(() -> orders.texts(outcome), List.of("sent")::equals);
      } finally {
        node.instance(ORDER_SERVICE).thaw();
        kabar.thaw(NOTIFICATION);
      }

      assertThat(requests).extracting(it -> it.get().statusCode()).containsOnly(503);
      patiently("the instance serves the feed again")
          .until(
              () -> ServiceClient.of(node.orders()).call("GET", "/events", null).status() == 200);
      kabar.awaitHealthy(NOTIFICATION);
      kabar.awaitConsumed();
      assertThat(kabar.provider().delivered(first).counts()).isEqualTo(Provider.Delivery.ONE_EMAIL);
    }
  }

  private static String freezeWhilePostingAnOutcome(
      Kabar kabar, Database orders, Database notifications) throws Exception {
    try (var _ = lock(orders, "lock row_outcome in share mode")) {
      String event = kabar.eventOf(kabar.shop().buy());
      String posting =
          SESSIONS
              + "state = 'idle in transaction' and backend_xid is not null and query like '%finished_email%'";
      patiently("the outcome is being posted").until(() -> !notifications.texts(posting).isEmpty());
      kabar.freeze(NOTIFICATION);
      assertThat(notifications.texts(posting)).isNotEmpty();
      return event;
    }
  }

  /** A stack has only one order-service, so this one belongs to a stack that runs nothing else. */
  private static LocalStack secondOrderService(Kabar kabar) {
    return LocalStack.onFreePorts(Path.of("target", "stack-silent").toAbsolutePath())
        .with(Service.ORDER_SERVICE, 1)
        .with(
            Service.ORDER_SERVICE,
            "SPRING_DATASOURCE_URL",
            kabar.stack().jdbcUrl("orders") + "?ApplicationName=silent")
        .with(Service.ORDER_SERVICE, "ORDERS_SHOP_OUTBOX_URL", kabar.stack().jdbcUrl("shop"));
  }

  private static Connection lock(Database database, String sql) throws Exception {
    Connection connection = database.connect();
    connection.setAutoCommit(false);
    connection.createStatement().execute(sql);
    return connection;
  }

  private static Database database(Kabar kabar, String name) {
    var sources = kabar.databases().sources();
    return new Database(kabar.stack().jdbcUrl(name), sources.user(), sources.password());
  }
}
