package id.kabar.model;

import static org.springframework.test.util.ReflectionTestUtils.setField;

import id.kabar.notification.kafka.GivenKafka;
import id.kabar.notification.orderservice.CorrectedOrders;
import id.kabar.orders.email.EmailSettings;
import id.kabar.orders.order.TimeOrderedIds;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.springframework.core.io.FileSystemResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;
import org.springframework.test.util.ReflectionTestUtils;
import tools.jackson.databind.JsonNode;

/** Both services, their databases and the shop's, with a simulated Kafka, provider and time. */
final class World implements AutoCloseable {

  /** Repeatable, because the order of ids can decide what is done first. */
  private static final class Ids implements Supplier<UUID> {
    private Supplier<UUID> next;

    @Override
    public UUID get() {
      return next.get();
    }
  }

  private static final String WITH_HISTORY =
      "alter table kabar_outbox rename unused to outcome; grant insert on kabar_outbox to order_service";
  private static final String WITHOUT_HISTORY =
      "alter table kabar_outbox rename outcome to unused; revoke insert on kabar_outbox from order_service";

  final VirtualTime time = new VirtualTime();
  final SimulatedKafka kafka = new SimulatedKafka(time);
  final SimulatedProvider provider = new SimulatedProvider(time);
  final RestorableDatabase shopDatabase =
      new RestorableDatabase("shop", "order_service", time, World::createShopTable);
  final RestorableDatabase orders =
      new RestorableDatabase("orders", "order_service", time, World::createOrders);
  final RestorableDatabase notifications =
      new RestorableDatabase(
          "notifications",
          "notification_service",
          time,
          pool -> migrate("notification-service", pool));
  final FinalStates finalStates = new FinalStates(notifications);
  final SimulatedRelay relay = new SimulatedRelay(orders.jdbc(), kafka, time);
  final SteppedService orderService;
  final SteppedService notificationService;
  final OrderServiceLink link;

  private final Ids ids = new Ids();
  private Variant variant = new Variant(false, true);

  World() {
    Brands.resetFolders();
    orderService =
        new SteppedService(
            "order-service",
            "id.kabar.orders.OrderServiceApplication",
            beansWith(orders, Map.of("ids", ids, "wakeUpNotifier", relay.wakeUpNotifier())),
            "--orders.shop-outbox.url=" + shopDatabase.pool().getJdbcUrl());
    Map<String, Object> beans = beansWith(notifications, GivenKafka.beansFor(kafka));
    beans.put("simulated", provider);
    notificationService =
        new SteppedService(
            "notification-service",
            "id.kabar.notification.NotificationServiceApplication",
            beans,
            "--email.templates=" + Brands.TEMPLATES,
            "--email.kinds.refund.copy-to=" + SimulatedProvider.SHOP);
    link = new OrderServiceLink(orderService);
    link.connect(notificationService);
  }

  private static void createShopTable(DataSource pool) {
    new ResourceDatabasePopulator(new FileSystemResource("../../examples/sql/postgresql.sql"))
        .execute(pool);
  }

  private static void createOrders(DataSource pool) {
    migrate("order-service", pool);
    JdbcClient.create(pool)
        .sql("update event_id_namespace set id = ?")
        .param(new UUID(0, 1))
        .update();
  }

  private static void migrate(String module, DataSource pool) {
    Flyway.configure()
        .dataSource(pool)
        .locations("filesystem:" + SteppedService.resourcesOf(module) + "/db/migration")
        .placeholders(Map.of("relay_role", "outbox_relay"))
        .load()
        .migrate();
  }

  private Map<String, Object> beansWith(RestorableDatabase database, Map<String, Object> others) {
    Map<String, Object> beans = new HashMap<>(others);
    beans.put("clock", time);
    beans.put("dataSource", database.pool());
    beans.put("meterRegistry", new SimpleMeterRegistry(SimpleConfig.DEFAULT, time));
    return beans;
  }

  Variant variant() {
    return variant;
  }

  /** Runs a check as if an operator had switched the setting off. */
  void withoutPrivateSubjects(Runnable check) {
    ReflectionTestUtils.setField(
        orderService.beans().getBean("recipients"), "settings", emailSettings(false));
    check.run();
    orderService.beans().destroySingleton("recipients");
  }

  private EmailSettings emailSettings(boolean privateSubjects) {
    return new EmailSettings(
        orderService.beans().getBean(EmailSettings.class).retention(), privateSubjects);
  }

  void reset(Variant next) {
    if (next.tableKeepsHistory() != variant.tableKeepsHistory()) {
      shopDatabase.alter(next.tableKeepsHistory() ? WITH_HISTORY : WITHOUT_HISTORY);
    }
    variant = next;
    time.reset();
    kafka.reset();
    relay.reset();
    provider.reset(variant.idempotencyKeys());
    List.of(shopDatabase, orders, notifications).forEach(RestorableDatabase::reset);
    finalStates.reset();
    ids.next = new TimeOrderedIds(time, new SplittableRandom(0));
    link.up = true;
    link.refuses = false;
    link.serverErrors.clear();
    orderService.crash();
    String settings = orderService.beans().getBeanNamesForType(EmailSettings.class)[0];
    EmailSettings changed = emailSettings(variant.showsPrivateSubjects());
    orderService.beans().destroySingleton(settings);
    orderService.beans().registerSingleton(settings, changed);
    Brands.resetFolders();
    reloadTemplates();
  }

  Optional<JsonNode> orderOf(Customer customer) {
    return orderService
        .get("/orders?orderNumber=" + customer.number)
        .required("orders")
        .valueStream()
        .findAny();
  }

  void reloadTemplates() {
    notificationService.get("/email/kinds");
  }

  /** Also expires notification-service's list of corrections, which follows the real clock. */
  void advance(Duration duration) {
    time.advance(duration);
    setField(corrections(), "refreshAt", System.nanoTime());
    setField(corrections(), "requestAt", System.nanoTime());
  }

  /** notification-service reads that list, and does not read it again until time advances. */
  void readCorrections() {
    corrections().refresh();
    setField(corrections(), "refreshAt", System.nanoTime() + Duration.ofHours(1).toNanos());
  }

  private CorrectedOrders corrections() {
    return notificationService.beans().getBean(CorrectedOrders.class);
  }

  @Override
  public void close() {
    notificationService.close();
    orderService.close();
    List.of(shopDatabase, orders, notifications).forEach(RestorableDatabase::close);
  }
}
