package id.kabar.relay.publish;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.relay.RelaySettings;
import id.kabar.relay.Settings;
import id.kabar.relay.monitoring.OutboxMonitor;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.outbox.Outbox;
import id.kabar.relay.outbox.Watermarks;
import id.kabar.relay.publish.OutboxRelay.Pace;
import id.kabar.relay.wakeup.WakeUpListener;
import id.kabar.support.database.PoolerAutoConfiguration;
import id.kabar.support.tasks.PeriodicTasks;
import id.kabar.testservers.TestKafka;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.autoconfigure.JdbcConnectionDetails;
import org.springframework.boot.kafka.autoconfigure.KafkaConnectionDetails;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.support.DefaultLifecycleProcessor;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;

/** A relay put together by the application's configuration, without the operator API. */
public final class GivenRelay implements AutoCloseable {

  private final GivenOutbox outbox;
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();
  private final RelaySettings settings;
  private final AtomicBoolean markingFailed = new AtomicBoolean();
  public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
  final Broker broker;
  public final Availability database;
  public final Watermarks watermarks;
  public final WakeUpListener listener;
  public final OutboxMonitor monitor;

  /** One that publishes OrderPaid to the topic. */
  public GivenRelay(GivenOutbox outbox, GivenTopic topic, String... settings) {
    this(outbox, Settings.routing(topic, settings), Map.of());
  }

  /** One whose timeouts outlast a test's waits, so that a slow broker causes no duplicates. */
  static GivenRelay withLongTimeouts(GivenOutbox outbox, GivenTopic topic, String... settings) {
    Stream<String> timeouts =
        Stream.of(
            "timeouts.max-block=3m",
            "timeouts.delivery=4m",
            "timeouts.batch=5m",
            "timeouts.session=6m");
    return new GivenRelay(
        outbox, topic, Stream.concat(timeouts, Stream.of(settings)).toArray(String[]::new));
  }

  public GivenRelay(GivenOutbox outbox, RelaySettings settings, Map<String, Object> kafka) {
    this.outbox = outbox;
    this.settings = settings;
    Map<String, Object> servers = new HashMap<>(kafka);
    servers.putIfAbsent("bootstrap.servers", TestKafka.shared().bootstrapServers());
    context.registerBean(RelaySettings.class, () -> settings);
    context.registerBean(JdbcConnectionDetails.class, outbox::relay);
    HikariDataSource pool = GivenOutbox.pool(outbox.relay(), 3);
    pool.setConnectionTimeout(3000);
    context.registerBean(DataSource.class, () -> pool);
    context.registerBean(JdbcClient.class, () -> JdbcClient.create(pool));
    context.registerBean(MeterRegistry.class, () -> meters);
    context.registerBean(
        DefaultKafkaProducerFactory.class, () -> new DefaultKafkaProducerFactory<>(servers));
    context.registerBean(KafkaAdmin.class, () -> new KafkaAdmin(servers));
    context.registerBean(
        KafkaConnectionDetails.class,
        () -> () -> List.of(servers.get("bootstrap.servers").toString()));
    context.registerBean(PeriodicTasks.class, () -> new PeriodicTasks(System::nanoTime));
    context.register(PoolerAutoConfiguration.class);
    context.scan(
        "id.kabar.relay.wakeup",
        "id.kabar.relay.publish",
        "id.kabar.relay.monitoring",
        "id.kabar.relay.maintenance");
    context.registerBean("lifecycleProcessor", DefaultLifecycleProcessor.class, NoAutoStartup::new);
    context.refresh();
    broker = context.getBean(Broker.class);
    database = context.getBean(Availability.class);
    watermarks = context.getBean(Watermarks.class);
    listener = context.getBean(WakeUpListener.class);
    monitor = context.getBean(OutboxMonitor.class);
    context.getBean(MeterBinder.class).bindTo(meters);
  }

  private static final class NoAutoStartup extends DefaultLifecycleProcessor {
    @Override
    public void onRefresh() {}
  }

  public GivenRelay start() {
    context.start();
    return this;
  }

  /** Gracefully, as the application is stopped. */
  void stop() {
    context.stop();
  }

  Publisher publisher() {
    return publisherThatFirst(() -> {});
  }

  /** Acts when a first batch holds its events and has not sent them yet. */
  Publisher publisherThatFirst(Runnable act) {
    broker.refresh();
    return new Publisher(
        () -> {
          act.run();
          return context.getBean(KafkaClients.class).producer();
        },
        new EventRecords(settings, broker::failureOf),
        settings.timeouts().batch());
  }

  /** For tests that run each batch themselves. */
  OutboxRelay outboxRelay(Publisher publisher) {
    return new OutboxRelay(
        publisher, broker, context.getBean(RelayMetrics.class), settings, markingFailed);
  }

  /** Events that this relay has published. */
  double published() {
    return meters.counter("outbox.published").count();
  }

  /** Runs batches until one finds nothing; returns how many there were. */
  public int relayUntilIdle() throws SQLException {
    try (Outbox session = outbox.session(watermarks);
        OutboxRelay relay = outboxRelay(publisher())) {
      int batches = 0;
      while (relay.relayOnce(session) != Pace.IDLE) {
        batches++;
        if (batches > 10_000) {
          throw new IllegalStateException("still not idle after 10,000 batches");
        }
      }
      return batches;
    }
  }

  @Override
  public void close() {
    context.close();
  }
}
