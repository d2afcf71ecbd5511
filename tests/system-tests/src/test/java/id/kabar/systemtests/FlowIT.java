package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.patiently;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import id.kabar.faulttesting.history.Sources;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.testservers.Browser;
import id.kabar.testservers.Database;
import id.kabar.testservers.OnlyInProof;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;

/** Whatever stops an email, support's banner and {@code kabar doctor} say so until it is fixed. */
@ExtendWith(RunningKabar.class)
@ConnectsAShop
@Tag("slow")
class FlowIT {

  private static final String LATE_EVENTS = "outbox is late";
  private static final Map<String, Object> REASON = Map.of("reason", "test");

  /** An event may wait for a minute. A provider's failure takes its real time. */
  private static final String SHORTEN_THE_WAIT =
      "update expected_event set status_at = status_at - interval '10 s' where status = 'UNPUBLISHED'";

  private static final String LOSE_KEY =
      "alter table kabar_outbox drop constraint kabar_outbox_pkey, alter id drop identity, alter id set default 0";
  private static final String REPAIR = "examples/sql/repair-postgresql.sql";

  private record Outage(
      String name, Runnable begin, Runnable end, String cause, boolean hidesEmail) {}

  private static List<Outage> outages(Kabar kabar, ExampleDatabase shop) {
    String role = shop.reader().user();
    return List.of(
        new Outage(
            "table",
            () -> shop.owner().execute("revoke all on kabar_outbox from " + role),
            () ->
                shop.owner()
                    .execute("grant select, insert, update, delete on kabar_outbox to " + role),
            "lacks a privilege",
            true),
        new Outage(
            "table-key",
            () -> shop.owner().execute(LOSE_KEY),
            () -> shop.owner().execute(contentOf(Script.CHECKOUT.resolve(REPAIR).toFile())),
            "lost its primary key.*repair-postgresql.sql",
            true),
        new Outage(
            "order-service",
            () -> kabar.kill(Kabar.ORDER_SERVICE),
            () -> kabar.start(Kabar.ORDER_SERVICE),
            "Requests to order-service fail",
            true),
        new Outage(
            "relays",
            () -> kabar.stack().instances(Service.OUTBOX_RELAY).forEach(ServerProcess::kill),
            () -> kabar.start(Kabar.RELAY),
            LATE_EVENTS,
            false),
        new Outage(
            "kafka",
            () -> kabar.freeze(Kabar.KAFKA),
            () -> kabar.thaw(Kabar.KAFKA),
            "Kafka does not respond",
            false),
        new Outage(
            "provider",
            () -> kabar.kill(Kabar.PROVIDER),
            () -> kabar.start(Kabar.PROVIDER),
            "(wait too long|provider is unavailable)",
            false),
        new Outage(
            "paused-relays",
            () -> kabar.operate(Kabar.RELAY, "/outbox/pause", REASON),
            () -> kabar.operate(Kabar.RELAY, "/outbox/resume", REASON),
            LATE_EVENTS,
            false),
        new Outage(
            "paused-sending",
            () -> kabar.operate(Kabar.NOTIFICATION, "/provider/pause", REASON),
            () -> kabar.operate(Kabar.NOTIFICATION, "/provider/resume", REASON),
            "Paused by operator",
            false));
  }

  @Test
  @OnlyInProof(name = "scenarios", coveredBy = "FlowMonitorTest")
  void anUnreadableTableIsShownUntilItIsFixed(Kabar kabar) throws Exception {
    check(kabar, "flow_table", "table"::equals);
  }

  @Test
  @OnlyInProof(
      name = "scenarios",
      coveredBy = {"FlowMonitorTest", "EmailCountsIT", "OverviewPageIT"})
  void everyOutageIsShownUntilItIsFixed(Kabar kabar) throws Exception {
    check(kabar, "flow_all", _ -> true);
  }

  private static void check(Kabar kabar, String database, Predicate<String> selected)
      throws Exception {
    ExampleDatabase shop = ExampleDatabase.onPostgres(kabar, database);
    try (var _ = new ConnectedShop(kabar, shop);
        Browser browser = Browser.start()) {
      kabar.stack().instance(Kabar.ORDER_SERVICE).awaitReady();
      browser.open(
          kabar.stack().management(Kabar.NOTIFICATION) + "/#/?q=nobody",
          "agent",
          RunningKabar.SUPPORT_PASSWORD);
      awaitGreen(browser, "the start");
      for (Outage outage : outages(kabar, shop)) {
        if (selected.test(outage.name())) {
          check(kabar, shop, browser, outage);
        }
      }
    }
  }

  private static void check(Kabar kabar, ExampleDatabase shop, Browser browser, Outage outage)
      throws Exception {
    outage.begin().run();
    String customer = pay(shop, shop.owner().user() + "-" + outage.name());

    await("the banner for " + outage.name())
        .atMost(Duration.ofMinutes(3))
        .pollInterval(Duration.ofSeconds(1))
        .until(
            () -> {
              if (outage.cause().equals(LATE_EVENTS)) {
                shortenTheWait(kabar);
              }
              return browser.text("#flow").startsWith("Emails are delayed (since ");
            });
    assertThat(browser.text("#search-status").contains("on its way"))
        .as(outage.name())
        .isEqualTo(outage.hidesEmail());
    assertThat(doctor(kabar)).containsPattern("flow: Emails are delayed.*" + outage.cause());

    outage.end().run();

    assertThat(kabar.awaitMessages(customer, 1)).hasSize(1);
    awaitGreen(browser, outage.name());
    assertThat(doctor(kabar)).containsPattern("OK +flow: ");
  }

  private static void awaitGreen(Browser browser, String after) {
    patiently("no banner after " + after)
        .until(() -> browser.text("#list .flow"), "Emails are being sent"::equals);
    assertThat(browser.text("#flow")).isEmpty();
  }

  private static String pay(ExampleDatabase shop, String number) {
    String customer = number + "@" + Shop.CUSTOMERS;
    shop.sql("insert into kabar_outbox (type, payload) values ('payment', ?)")
        .param(
            JsonMapper.shared()
                .writeValueAsString(
                    Map.of(
                        "orderNumber",
                        number,
                        "customerEmail",
                        customer,
                        "currency",
                        "USD",
                        "totalAmount",
                        500)))
        .update();
    return customer;
  }

  private static void shortenTheWait(Kabar kabar) {
    Sources sources = kabar.databases().sources();
    new Database(sources.notifications(), sources.user(), sources.password())
        .client()
        .sql(SHORTEN_THE_WAIT)
        .update();
  }

  private static String doctor(Kabar kabar) throws Exception {
    return Script.run(kabar, "./kabar", "doctor", "--on", "local").output();
  }
}
