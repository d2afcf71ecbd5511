package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.orderservice.LongTimeoutClient;
import id.kabar.notification.sending.SendLoop;
import id.kabar.notification.sending.state.SendingState;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.FakeProvider;
import id.kabar.testservers.KafkaBroker;
import id.kabar.testservers.NotificationsDatabase;
import id.kabar.testservers.TestKafka;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import tools.jackson.databind.JsonNode;

/**
 * The service on a real database and a real broker, with its own topics, an operator in front of
 * it, and a provider and an order-service whose responses the test sets. Pauses are short; a
 * breaker that stays closed lets the tests count calls.
 */
@SpringBootTest(
    webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT,
    properties = {
      "operator.password=secret",
      "operator.users.tamu.password={bcrypt}$2a$04$DOsj7hlYcbQW520.kaXjeeMTF723E0eWdjB2bUIr/WHhqXf1iid06",
      "operator.users.tamu.read-only=true",
      "operator.users.agent.password=secret",
      "operator.users.agent.role=support",
      "operator.users.sari.password={bcrypt}$2a$04$DOsj7hlYcbQW520.kaXjeeMTF723E0eWdjB2bUIr/WHhqXf1iid06",
      "operator.users.sari.role=support",
      "operator.pause-after-failure=0s",
      "notification.listener.backoff=50ms",
      "notification.listener.check-interval=500ms",
      "notification.dead-letters.publish-backoff=200ms",
      "notification.dead-letters.sample-interval=500ms",
      "notification.redrive.enabled=false",
      "email.connect-timeout=20s",
      "email.timeout=30s", // a busy machine must not cause a second call
      "email.webhooks.secrets=whsec_b2xkIHNlY3JldA==,whsec_a2FiYXI=",
      "resilience4j.retry.instances.email.wait-duration=5ms",
      "resilience4j.circuitbreaker.instances.email.sliding-window-size=10000",
      "resilience4j.circuitbreaker.instances.email.minimum-number-of-calls=10000"
    })
@Import({NotificationsDatabase.class, KafkaBroker.class, LongTimeoutClient.class})
public abstract class RunningService {

  protected static final FakeProvider PROVIDER = new FakeProvider();
  protected static final GivenOrders ORDERS = new GivenOrders();

  /** The shop's template folder, which all contexts share. */
  protected static final Path TEMPLATES = emptyFolder();

  private static final AtomicInteger CONTEXTS = new AtomicInteger();

  @Autowired protected NotificationSettings settings;
  @Autowired protected JdbcClient jdbc;
  @Autowired protected CircuitBreakerRegistry breakers;
  @Autowired protected SendingState sending;
  @Autowired private SendLoop sendLoop;
  @LocalServerPort protected int port;

  @DynamicPropertySource
  static void ownTopicsAndPorts(DynamicPropertyRegistry properties) {
    int context = CONTEXTS.incrementAndGet();
    int webhooks = Ports.free();
    properties.add("email.webhooks.port", () -> webhooks);
    TestKafka.shared().createTopic("order.paid-" + context, 3); // as outbox-relay does
    properties.add("notification.topics.order-paid", () -> "order.paid-" + context);
    properties.add("notification.topics.dead-letters", () -> "order.paid-" + context + ".DLT");
    properties.add("notification.listener.group", () -> "notification-" + context);
    properties.add("notification.dead-letters.group", () -> "dead-letters-" + context);
    TestKafka.shared().createTopic("order.events-" + context, 1);
    properties.add("notification.topics.order-events", () -> "order.events-" + context);
    properties.add("email.url", PROVIDER::url);
    properties.add("notification.orders.url", ORDERS::url);
    properties.add("email.templates", TEMPLATES::toString);
  }

  private static Path emptyFolder() {
    try {
      return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "templates");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** After another test's recovered row, resends would be rejected for up to a second. */
  @BeforeEach
  void endOutcomeRecovery() {
    jdbc.sql("update outcome_recovery set wanted_at = null").update();
  }

  @BeforeEach
  void resetProvider() {
    PROVIDER.reset();
    breakers.circuitBreaker("email").reset();
    activateSending();
  }

  protected void activateSending() {
    provider(
        "shut_until = null, outage_since = null, refusal = null, throttled_until = null, manual = 'AUTOMATIC'");
    sendLoop.wakeUp();
  }

  /** As if an instance had detected that the provider is down. */
  protected void suspendSending() {
    provider("shut_until = now() + interval '5 minutes', outage_since = now()");
  }

  private void provider(String state) {
    jdbc.sql("update provider set " + state).update();
    sending.refresh();
  }

  protected OrderPaidRecords records() {
    return OrderPaidRecords.to(settings.topics().orderPaid());
  }

  protected OrderPaidRecords deadLetters() {
    return OrderPaidRecords.to(settings.topics().deadLetters());
  }

  /** Pays an order that order-service knows; returns its id. */
  protected UUID paidOrder(UUID event) {
    UUID order = ORDERS.paid();
    records().paid(event, order);
    return order;
  }

  /** Pays new orders; returns their events' ids. */
  protected List<UUID> pay(int count) {
    return IntStream.range(0, count).mapToObj(_ -> records().paid()).toList();
  }

  /** The event of a new order whose email the provider has rejected. */
  protected UUID rejected() {
    return rejected(1).getFirst();
  }

  protected List<UUID> rejected(int count) {
    PROVIDER.answers(422);
    List<UUID> events = pay(count);
    events.forEach(event -> awaitDeadLetter(event, "OPEN REJECTED"));
    PROVIDER.reset();
    return events;
  }

  protected ServiceClient anonymous() {
    return ServiceClient.of(URI.create("http://localhost:" + port));
  }

  protected ServiceClient operator() {
    return ServiceClient.asOperator(anonymous().service(), "secret");
  }

  /** A GET request of an operator. */
  protected JsonNode get(String path) {
    return operator().get(path);
  }

  /** A POST request of an operator. */
  protected ServiceClient.Response post(String path, String json) {
    return operator().call("POST", path, json);
  }

  protected <T> T one(Class<T> type, String sql, Object... parameters) {
    return jdbc.sql(sql).params(parameters).query(type).single();
  }

  protected String stateOf(UUID event) {
    return one(
        String.class,
        "select coalesce((select state from processed_event where event_id = ?), 'ABSENT')",
        event);
  }

  /** The dead letter of an event, as state and cause: {@code OPEN REJECTED}. */
  protected String deadLetterOf(UUID event) {
    return one(
        String.class,
        "select coalesce((select state || ' ' || cause from dead_letter where event_id = ?), 'NONE')",
        event);
  }

  protected long idOf(UUID event) {
    return one(Long.class, "select id from dead_letter where event_id = ?", event);
  }

  protected void awaitSent(UUID event) {
    eventually().until(() -> "SENT".equals(stateOf(event)));
  }

  protected void awaitDeadLetter(UUID event, String stateAndCause) {
    eventually().until(() -> deadLetterOf(event), stateAndCause::equals);
  }

  /** Keeps waking the send loop, which otherwise finds a retry or replay only twice a second. */
  protected ConditionFactory eventuallyWithWakeUps() {
    return eventually().conditionEvaluationListener(_ -> sendLoop.wakeUp());
  }

  public static ConditionFactory eventually() {
    return await()
        .atMost(Duration.ofSeconds(40))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(20));
  }

  public static <T> List<T> inParallel(int times, Callable<T> task) throws Exception {
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<T>> futures =
          IntStream.range(0, times).mapToObj(_ -> threads.submit(task)).toList();
      threads.shutdown();
      assertThat(threads.awaitTermination(60, TimeUnit.SECONDS)).isTrue();
      return futures.stream().map(Future::resultNow).toList();
    }
  }
}
