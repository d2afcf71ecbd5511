package id.kabar.relay.publish;

import id.kabar.relay.RelaySettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;

/** Opens producers and admins: the application's Kafka settings, and what the relay relies on. */
public final class KafkaClients {

  private static final int ADMIN_CALL_MILLIS = 3000;
  private static final int BATCH_BYTES = 256 * 1024;

  /** The default size of a producer's buffer. */
  private static final int REQUEST_BYTES = 32 * 1024 * 1024;

  /** Where Boot puts the certificates of {@code spring.kafka.ssl.bundle}. */
  static final String CERTIFICATES = SslBundle.class.getName();

  private final Map<String, Object> producer;
  private final Map<String, Object> admin;
  private final Supplier<@Nullable SslBundle> certificates;

  /**
   * @param settings the application's, for addresses, encryption, compression and the like
   * @param certificates as they are now; a file may have changed since the start
   */
  KafkaClients(
      Map<String, Object> settings,
      Map<String, Object> adminSettings,
      RelaySettings relay,
      Supplier<@Nullable SslBundle> certificates) {
    this.certificates = certificates;
    RelaySettings.Timeouts timeouts = relay.timeouts();
    producer = new HashMap<>(settings);
    producer.put(ProducerConfig.ACKS_CONFIG, "all");
    producer.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
    producer.put(ProducerConfig.RETRIES_CONFIG, Integer.MAX_VALUE);
    // Nothing is sent behind an unconfirmed record, see Publisher. A batch waits for all its
    // confirmations anyway, and what accumulates meanwhile goes as one request.
    producer.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
    producer.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, millis(timeouts.maxBlock()));
    producer.put(ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, (int) millis(timeouts.delivery()));
    producer.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, (int) millis(timeouts.delivery()) / 2);
    producer.putIfAbsent(ProducerConfig.LINGER_MS_CONFIG, 0);
    producer.putIfAbsent(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
    // The topic decides how large an event may be.
    producer.putIfAbsent(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, REQUEST_BYTES);
    // Until all workers and relays know of a new partition, events of one key may go to two.
    producer.putIfAbsent(
        ProducerConfig.METADATA_MAX_AGE_CONFIG, (int) millis(relay.topics().refresh()));
    producer.putIfAbsent(ProducerConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 1000);
    admin = new HashMap<>(adminSettings);
    admin.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, ADMIN_CALL_MILLIS);
    admin.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, ADMIN_CALL_MILLIS);
    admin.putIfAbsent(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 1000);
  }

  Producer<byte[], byte[]> producer() {
    return new KafkaProducer<>(
        current(producer), new ByteArraySerializer(), new ByteArraySerializer());
  }

  public Admin admin() {
    return Admin.create(current(admin));
  }

  /** The settings for a new connection. */
  Map<String, Object> current(Map<String, Object> settings) {
    SslBundle now = settings.containsKey(CERTIFICATES) ? certificates.get() : null;
    if (now == null) {
      return settings;
    }
    Map<String, Object> current = new HashMap<>(settings);
    current.put(CERTIFICATES, now);
    return current;
  }

  private static long millis(Duration length) {
    return length.toMillis();
  }
}
