package id.kabar.relay;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Settings of the relay. The defaults suit one or two replicas.
 *
 * @param routes Topic for each event type. Types are case-insensitive, so an environment variable
 *     can add one.
 * @param types CloudEvents type for each event type, for events without a ce_type header. Defaults
 *     to the event type.
 * @param workers Publishing threads, each with its own database session and Kafka producer.
 * @param buckets How many of the 64 buckets a worker locks at once. Use about 64 / (2 × workers),
 *     at least 4.
 * @param maxBuckets Maximum buckets per claim while many buckets hold few events each. A frozen
 *     worker holds them until relay.timeouts.session expires.
 * @param attempts Failed attempts before an event is parked. An outage counts no attempt.
 */
@ConfigurationProperties("relay")
public record RelaySettings(
    @DefaultValue Map<String, String> routes,
    @DefaultValue Map<String, String> types,
    @DefaultValue("2") int workers,
    @DefaultValue("8") int buckets,
    @DefaultValue("32") int maxBuckets,
    @DefaultValue("5") int attempts,
    @DefaultValue Batch batch,
    @DefaultValue Timeouts timeouts,
    @DefaultValue Poll poll,
    @DefaultValue WakeUp wakeUp,
    @DefaultValue Topics topics,
    @DefaultValue Archive archive,
    @DefaultValue Health health) {

  public RelaySettings {
    routes = inAnyCase(routes);
    routes
        .values()
        .removeIf(String::isBlank); // of an empty variable: an event says what is missing
    types = inAnyCase(types);
    require(workers >= 1 && workers <= 64, "relay.workers", workers, "1 to 64");
    require(buckets >= 1 && buckets <= 64, "relay.buckets", buckets, "1 to 64");
    require(
        maxBuckets >= buckets && maxBuckets <= 64,
        "relay.max-buckets",
        maxBuckets,
        "relay.buckets to 64");
    require(attempts >= 1, "relay.attempts", attempts, "1 or more");
  }

  private static Map<String, String> inAnyCase(Map<String, String> byEventType) {
    Map<String, String> anyCase = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    anyCase.putAll(byEventType);
    return anyCase;
  }

  /** The topic of an event type, or null when no route leads anywhere. */
  public @Nullable String topicOf(String eventType) {
    return routes.get(eventType);
  }

  public String ceTypeOf(String eventType) {
    return types.getOrDefault(eventType, eventType);
  }

  /**
   * Limits of one batch.
   *
   * @param size Initial number of events per batch.
   * @param maxSize Maximum number of events per batch, reached during a backlog.
   * @param bytes Maximum payload per batch. A larger event is still published.
   */
  public record Batch(
      @DefaultValue("500") int size,
      @DefaultValue("2000") int maxSize,
      @DefaultValue("1MB") DataSize bytes) {
    public Batch {
      require(size >= 1, "relay.batch.size", size, "1 or more");
      require(maxSize >= size, "relay.batch.max-size", maxSize, "at least relay.batch.size");
      require(bytes.toBytes() >= 1024, "relay.batch.bytes", bytes, "1KB or more");
    }
  }

  /**
   * Each of the first four must be shorter than the next. Otherwise Kafka could acknowledge an
   * event after its batch timed out, or the database could release a lock during a send.
   *
   * @param maxBlock Timeout for handing one record to the producer. Must be shorter than
   *     relay.timeouts.delivery.
   * @param delivery Timeout for Kafka's acknowledgment of a record, including retries. Must be
   *     shorter than relay.timeouts.batch.
   * @param batch Timeout for all acknowledgments of a batch. Must be shorter than
   *     relay.timeouts.session.
   * @param session Idle transaction timeout, after which PostgreSQL releases the buckets of a
   *     frozen relay.
   * @param statement Timeout for one SQL statement of a worker.
   * @param stop Time to finish the batches in flight at shutdown.
   */
  public record Timeouts(
      @DefaultValue("5s") Duration maxBlock,
      @DefaultValue("10s") Duration delivery,
      @DefaultValue("12s") Duration batch,
      @DefaultValue("20s") Duration session,
      @DefaultValue("30s") Duration statement,
      @DefaultValue("4s") Duration stop) {

    public Timeouts {
      require(maxBlock.isPositive(), "relay.timeouts.max-block", text(maxBlock), "more than 0s");
      requireShorter("max-block", maxBlock, "delivery", delivery);
      requireShorter("delivery", delivery, "batch", batch);
      requireShorter("batch", batch, "session", session);
    }

    private static void requireShorter(
        String first, Duration shorter, String second, Duration longer) {
      if (shorter.compareTo(longer) >= 0) {
        throw new IllegalArgumentException(
            setting(first, shorter) + " must be shorter than " + setting(second, longer));
      }
    }
  }

  private static String setting(String name, Duration length) {
    return "relay.timeouts." + name + " (" + text(length) + ")";
  }

  /** A length such as "12s" or "1500ms". */
  public static String text(Duration length) {
    return length.toMillis() % 1000 == 0 ? length.toSeconds() + "s" : length.toMillis() + "ms";
  }

  /**
   * Polling while there is no work.
   *
   * @param minInterval Poll interval after the last event; doubles while the outbox is empty. At
   *     least 400ms applies while writers send wake-up notifications.
   * @param maxInterval Maximum poll interval.
   * @param fallbackInterval Maximum poll interval while wake-up notifications are disabled, do not
   *     arrive, or wake another relay.
   */
  public record Poll(
      @DefaultValue("20ms") Duration minInterval,
      @DefaultValue("1s") Duration maxInterval,
      @DefaultValue("400ms") Duration fallbackInterval) {}

  /**
   * Wake-up notifications that writers send after their commits.
   *
   * @param enabled Whether to listen for wake-up notifications. Disable behind a
   *     transaction-pooling proxy, which cannot deliver them.
   * @param testInterval Interval between the test notifications that the relay sends itself.
   * @param testTimeout Timeout for a test notification, and their interval while they fail.
   */
  public record WakeUp(
      @DefaultValue("true") boolean enabled,
      @DefaultValue("30s") Duration testInterval,
      @DefaultValue("2s") Duration testTimeout) {
    public WakeUp {
      require(
          testInterval.isPositive(), "relay.wake-up.test-interval", testInterval, "more than 0s");
      require(testTimeout.isPositive(), "relay.wake-up.test-timeout", testTimeout, "more than 0s");
    }
  }

  /**
   * Creation of missing topics. An existing topic is never changed.
   *
   * @param create Whether to create missing topics.
   * @param partitions Partitions of a new topic.
   * @param replicationFactor Replication factor of a new topic; -1 uses the broker's default.
   * @param refresh Interval between checks of the topics.
   */
  public record Topics(
      @DefaultValue("true") boolean create,
      @DefaultValue("3") int partitions,
      @DefaultValue("-1") short replicationFactor,
      @DefaultValue("15s") Duration refresh) {
    public Topics {
      require(refresh.toMillis() >= 1, "relay.topics.refresh", text(refresh), "1ms or more");
    }
  }

  /**
   * Retention of published events.
   *
   * @param keepPayload Whether to archive payload and headers, which a replay needs.
   * @param retention How long published events are kept, in whole days.
   * @param daysAhead How many daily partitions are created in advance.
   */
  public record Archive(
      @DefaultValue("true") boolean keepPayload,
      @DefaultValue("7d") Duration retention,
      @DefaultValue("7") int daysAhead) {
    public Archive {
      require(retention.toDays() >= 1, "relay.archive.retention", retention, "1d or more");
      require(
          daysAhead >= 0 && daysAhead <= 366, "relay.archive.days-ahead", daysAhead, "0 to 366");
    }
  }

  /**
   * When the relay reports DOWN.
   *
   * @param stalledAfter Health is DOWN when events have been due and none was published for this
   *     long.
   * @param sampleInterval Interval between measurements of the outbox.
   */
  public record Health(
      @DefaultValue("60s") Duration stalledAfter, @DefaultValue("5s") Duration sampleInterval) {
    public Health {
      require(
          sampleInterval.toMillis() >= 1,
          "relay.health.sample-interval",
          text(sampleInterval),
          "1ms or more");
    }
  }

  private static void require(boolean holds, String setting, Object value, String allowed) {
    if (!holds) {
      throw new IllegalArgumentException(setting + " is " + value + ": it must be " + allowed);
    }
  }
}
