package id.kabar.notification;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.Database;
import id.kabar.testservers.FakeProvider;
import id.kabar.testservers.TestKafka;
import id.kabar.testservers.TestPostgres;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.context.WebServerApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Several instances on a database and topics of their own, which the tests of a class share. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class SeveralInstances {

  protected static final FakeProvider PROVIDER = new FakeProvider();
  private static final GivenOrders ORDERS = new GivenOrders();

  protected final String topic = "instances-of-" + getClass().getSimpleName();
  protected final List<ConfigurableApplicationContext> instances = new ArrayList<>();

  protected final Database database =
      TestPostgres.shared().freshDatabase("notifications", "notification_service");

  /** Without a pool, every poll of a test would start a PostgreSQL process. */
  private final HikariDataSource pool = poolOf(database);

  protected final JdbcClient jdbc = JdbcClient.create(pool);

  private static HikariDataSource poolOf(Database database) {
    var pool = new HikariDataSource();
    pool.setJdbcUrl(database.jdbcUrl());
    pool.setUsername(database.user());
    pool.setPassword(database.password());
    pool.setMinimumIdle(0);
    return pool;
  }

  @BeforeEach
  void freshProvider() {
    PROVIDER.reset();
  }

  @AfterAll
  void stopInstances() {
    instances.forEach(ConfigurableApplicationContext::close);
    pool.close();
  }

  /** Starts an instance; each setting is {@code name=value}, and the last of a name counts. */
  protected ServiceClient start(String... settings) {
    TestPropertyValues all =
        TestPropertyValues.of(
                "server.port=0",
                "operator.password=secret",
                "spring.datasource.url=" + database.jdbcUrl(),
                "spring.kafka.bootstrap-servers=" + TestKafka.shared().bootstrapServers(),
                "notification.topics.order-paid=" + topic,
                "notification.topics.dead-letters=" + topic + ".DLT",
                "notification.listener.group=group-" + topic,
                "notification.listener.check-interval=500ms",
                "spring.kafka.consumer.properties.metadata.max.age.ms=500",
                "notification.dead-letters.group=dead-letters-" + topic,
                "notification.orders.url=" + ORDERS.url(),
                "email.url=" + PROVIDER.url())
            .and(settings);
    ConfigurableApplicationContext instance =
        new SpringApplicationBuilder(NotificationServiceApplication.class)
            .initializers(all::applyTo)
            .run();
    instances.add(instance);
    int port = ((WebServerApplicationContext) instance).getWebServer().getPort();
    return ServiceClient.asOperator(
        URI.create("http://localhost:" + port),
        instance.getEnvironment().getRequiredProperty("operator.password"));
  }

  protected List<UUID> pay(int count) {
    return IntStream.range(0, count).mapToObj(i -> OrderPaidRecords.to(topic).paid()).toList();
  }

  protected void awaitSent(List<UUID> events) {
    eventually()
        .until(
            () ->
                jdbc.sql(
                            """
                            select count(*) from processed_event
                            where state = 'SENT' and event_id in (:events)
                            """)
                        .param("events", events)
                        .query(Integer.class)
                        .single()
                    == events.size());
  }

  public static ConditionFactory eventually() {
    return RunningService.eventually().atMost(Duration.ofSeconds(60));
  }
}
