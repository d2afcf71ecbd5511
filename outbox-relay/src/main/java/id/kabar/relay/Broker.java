package id.kabar.relay;

import static java.util.Objects.requireNonNull;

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
 * Whether Kafka answers, and which of the routes' topics are there. Known before an event is sent,
 * so that an absent topic is the trouble of its own events and delays no others. Absent ones are
 * created, whenever that is. While there is none at all, nothing can be published: an outage, which
 * is no event's fault.
 */
final class Broker {

  private static final Logger log = LoggerFactory.getLogger(Broker.class);

  /**
   * Kafka may answer an admin call and still accept no event. So such an answer ends the outage
   * only after 30 s without a failure.
   */
  private static final Duration SINCE_LAST_FAILURE = Duration.ofSeconds(30);

  private final RelaySettings settings;
  private final Supplier<Admin> connect;
  private final Availability availability;
  private final BooleanSupplier paused;
  private final ReentrantLock asking = new ReentrantLock();
  private volatile Map<String, Failure> failures = Map.of();
  private volatile boolean reachable;
  private boolean wasUnreachable;

  /**
   * @param connect opens an admin whose calls take a few seconds at most
   * @param paused whether an operator has stopped all relays; who moves a topic pauses them first,
   *     and the old one must not be created again meanwhile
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

  /** Whether it answered when last asked, and no event has failed since. */
  boolean reachable() {
    return reachable;
  }

  Availability.@Nullable Outage outage() {
    return availability.outage();
  }

  /** It has confirmed events. */
  void confirmed() {
    availability.answered();
  }

  /** It accepts no events: to be asked before anything is sent again. */
  void failed(String reason) {
    reachable = false;
    availability.missed(reason);
  }

  /** Asks about the topics; true when it answers and there is one. */
  boolean refresh() {
    if (!asking.tryLock()) {
      return reachable; // another worker is asking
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
      asking.unlock();
    }
    reachable = true;
    if (wasUnreachable || availability.notMissedFor(SINCE_LAST_FAILURE)) {
      availability.answered();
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

  /** What is wrong with single topics; all else is the broker's trouble, and thrown. */
  private static Map<String, Failure> describe(Admin admin, Set<String> topics)
      throws InterruptedException, ExecutionException {
    Map<String, Failure> failures = new HashMap<>();
    for (var answer : admin.describeTopics(topics).topicNameValues().entrySet()) {
      try {
        answer.getValue().get();
      } catch (ExecutionException e) {
        Failure failure = Failure.of(requireNonNull(e.getCause()));
        if (!failure.isRefusal()) {
          throw e;
        }
        boolean absent = e.getCause() instanceof UnknownTopicOrPartitionException;
        failures.put(answer.getKey(), absent ? absent(answer.getKey(), "") : failure);
      }
    }
    return failures;
  }

  /** Several relays may do so at once. Returns which of them are absent still, and why. */
  private Map<String, Failure> create(Admin admin, Set<String> topics) throws InterruptedException {
    int partitions = settings.topics().partitions();
    short replicas = settings.topics().replicationFactor();
    List<NewTopic> wanted =
        topics.stream().map(topic -> new NewTopic(topic, partitions, replicas)).toList();
    Map<String, Failure> failures = new HashMap<>();
    for (var answer : admin.createTopics(wanted).values().entrySet()) {
      try {
        answer.getValue().get();
        log.info("Created topic {} with {} partitions", answer.getKey(), partitions);
      } catch (ExecutionException e) {
        if (!(e.getCause() instanceof TopicExistsException)) {
          String why = Failure.of(requireNonNull(e.getCause())).reason();
          failures.put(
              answer.getKey(), absent(answer.getKey(), " and cannot be created (" + why + ")"));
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
