package id.kabar.relay.publish;

import static java.util.Objects.requireNonNull;

import id.kabar.relay.RelaySettings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DataAccessException;

/**
 * Tracks whether Kafka is available and which of the routes' topics exist, and creates missing
 * ones. This is known before an event is sent, so a missing topic delays only its own events. If
 * all topics are missing, nothing can be published: that is an outage and counts no attempt.
 */
public final class Broker {

  private static final Logger log = LoggerFactory.getLogger(Broker.class);

  /**
   * Kafka may respond to an admin call and still accept no event, so such a response ends the
   * outage only after 30 s without a failure.
   */
  private static final Duration SINCE_LAST_FAILURE = Duration.ofSeconds(30);

  private final RelaySettings settings;
  private final Supplier<Admin> connect;
  private final Availability availability;
  private final BooleanSupplier paused;
  private final ReentrantLock refreshing = new ReentrantLock();
  private volatile Map<String, Failure> failures = Map.of();
  private volatile boolean reachable;
  private boolean wasUnreachable;

  /**
   * @param connect opens an admin whose calls take a few seconds at most
   * @param paused whether an operator has paused all relays, as moving a topic requires; the old
   *     topic must not be created again meanwhile
   */
  Broker(
      RelaySettings settings,
      Supplier<Admin> connect,
      Availability availability,
      BooleanSupplier paused) {
    this.settings = settings;
    this.connect = connect;
    this.availability = availability;
    this.paused = paused;
  }

  /** Why no event can go to this topic, or null when they can. */
  @Nullable Failure failureOf(String topic) {
    return failures.get(topic);
  }

  /** Whether the last refresh succeeded, and no event has failed since. */
  public boolean reachable() {
    return reachable;
  }

  public Availability.@Nullable Outage outage() {
    return availability.outage();
  }

  /** Records that Kafka has confirmed events. */
  void confirmed() {
    availability.succeeded();
  }

  /** Records that Kafka accepts no events; a refresh must succeed before anything is sent again. */
  void failed(String reason) {
    reachable = false;
    availability.failed(reason);
  }

  /** Describes the topics; true if Kafka responds and at least one exists. */
  public boolean refresh() {
    if (!refreshing.tryLock()) {
      return reachable; // another thread is refreshing
    }
    try (Admin admin = connect.get()) {
      Set<String> topics = Set.copyOf(settings.routes().values());
      Map<String, Failure> found = describe(admin, topics);
      if (!found.isEmpty() && settings.topics().create() && !isPaused()) {
        found = create(admin, found.keySet());
      }
      failures = found;
      if (!found.isEmpty() && found.size() == topics.size()) {
        return unreachable(found.values().iterator().next());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    } catch (ExecutionException e) {
      return unreachable(Failure.of(requireNonNull(e.getCause())));
    } catch (RuntimeException e) { // for instance: none of its addresses can be resolved
      return unreachable(Failure.of(e));
    } finally {
      refreshing.unlock();
    }
    reachable = true;
    if (wasUnreachable || availability.noFailureFor(SINCE_LAST_FAILURE)) {
      availability.succeeded();
    }
    wasUnreachable = false;
    return true;
  }

  private boolean unreachable(Failure why) {
    wasUnreachable = true;
    failed(why.reason());
    return false;
  }

  private boolean isPaused() {
    try {
      return paused.getAsBoolean();
    } catch (DataAccessException e) {
      log.debug("Failed to read the outbox's pause state: {}", e.getMessage());
      return false; // most likely a first start, whose tables are still to come
    }
  }

  /** Returns the failures of single topics; throws a failure of the broker as a whole. */
  private static Map<String, Failure> describe(Admin admin, Set<String> topics)
      throws InterruptedException, ExecutionException {
    Map<String, Failure> failures = new HashMap<>();
    for (var response : admin.describeTopics(topics).topicNameValues().entrySet()) {
      try {
        response.getValue().get();
      } catch (ExecutionException e) {
        Failure failure = Failure.of(requireNonNull(e.getCause()));
        if (!failure.isRejection()) {
          throw e;
        }
        boolean absent = e.getCause() instanceof UnknownTopicOrPartitionException;
        failures.put(response.getKey(), absent ? absent(response.getKey(), "") : failure);
      }
    }
    return failures;
  }

  /** Safe when several relays do so at once. Returns the topics that are still missing, and why. */
  private Map<String, Failure> create(Admin admin, Set<String> topics) throws InterruptedException {
    int partitions = settings.topics().partitions();
    short replicas = settings.topics().replicationFactor();
    List<NewTopic> wanted =
        topics.stream().map(topic -> new NewTopic(topic, partitions, replicas)).toList();
    Map<String, Failure> failures = new HashMap<>();
    for (var response : admin.createTopics(wanted).values().entrySet()) {
      try {
        response.getValue().get();
        log.info("Created topic {} with {} partitions", response.getKey(), partitions);
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof TopicExistsException)) {
          String why = Failure.of(requireNonNull(e.getCause())).reason();
          failures.put(
              response.getKey(), absent(response.getKey(), " and cannot be created (" + why + ")"));
        }
      }
    }
    return failures;
  }

  private static Failure absent(String topic, String why) {
    return Failure.retry(
        "Topic " + topic + " does not exist" + why + ": create it, or correct relay.routes");
  }
}
