package id.kabar.operators.diagnostics;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeConsumerGroupsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.SslAuthenticationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import org.springframework.core.NestedExceptionUtils;

/** Checks a service's Kafka topics with its own credentials: rights, replication and retention. */
public final class TopicDiagnostic implements Diagnostic {

  /** Long enough for an outage over a weekend. */
  private static final Duration MINIMUM_RETENTION = Duration.ofDays(3);

  /** Lends a client to one run of the check. */
  private final Consumer<Consumer<Admin>> withClient;

  /** Null for the client's own timeout. */
  private final @Nullable Integer timeoutMillis;

  private final Map<String, Set<AclOperation>> topics;
  private final List<String> groups;

  /**
   * Creates a check that opens and closes a client in each run.
   *
   * @param connect opens a client whose requests time out within a few seconds
   * @param topics the rights that the service needs on each topic. Replication and retention are
   *     checked where they include {@code DESCRIBE_CONFIGS}
   * @param groups the consumer groups that the service joins
   */
  public TopicDiagnostic(
      Supplier<Admin> connect, Map<String, Set<AclOperation>> topics, List<String> groups) {
    this(
        check -> {
          try (Admin admin = connect.get()) {
            check.accept(admin);
          }
        },
        null,
        topics,
        groups);
  }

  /**
   * Creates a check that uses the service's client and leaves it open.
   *
   * @param timeout of each request, including its retries
   */
  public TopicDiagnostic(
      Admin shared, Duration timeout, Map<String, Set<AclOperation>> topics, List<String> groups) {
    this(check -> check.accept(shared), Math.toIntExact(timeout.toMillis()), topics, groups);
  }

  private TopicDiagnostic(
      Consumer<Consumer<Admin>> withClient,
      @Nullable Integer timeoutMillis,
      Map<String, Set<AclOperation>> topics,
      List<String> groups) {
    this.withClient = withClient;
    this.timeoutMillis = timeoutMillis;
    this.topics = new TreeMap<>(topics);
    this.groups = List.copyOf(groups);
  }

  @Override
  public String name() {
    return "topics";
  }

  @Override
  public List<Finding> run() {
    List<Finding> findings = new ArrayList<>();
    try {
      withClient.accept(
          admin -> {
            topics.forEach(
                (topic, required) -> findings.addAll(checkTopic(admin, topic, required)));
            groups.forEach(group -> findings.add(checkGroup(admin, group)));
          });
    } catch (SslAuthenticationException e) {
      findings.add(
          Finding.error(
              "The TLS handshake with Kafka failed: "
                  + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
              "For a private CA, set SPRING_KAFKA_SSL_BUNDLE=kafka and SPRING_SSL_BUNDLE_PEM_KAFKA_TRUSTSTORE_CERTIFICATE=file:CA_FILE."
                  + " Also check the host names in the brokers' certificates, and any client certificate."));
    } catch (KafkaException e) {
      findings.add(
          Finding.error(
              "Kafka is unavailable: " + NestedExceptionUtils.getMostSpecificCause(e).getMessage(),
              "Check the brokers, spring.kafka.bootstrap-servers and this service's credentials."));
    }
    return findings;
  }

  private List<Finding> checkTopic(Admin admin, String topic, Set<AclOperation> required) {
    try {
      var options =
          new DescribeTopicsOptions().includeAuthorizedOperations(true).timeoutMs(timeoutMillis);
      TopicDescription description =
          single(admin.describeTopics(List.of(topic), options).allTopicNames());
      Finding rights = rights("topic " + topic, required, description.authorizedOperations());
      if (rights.severity() != Severity.OK || !required.contains(AclOperation.DESCRIBE_CONFIGS)) {
        return List.of(rights);
      }
      var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
      var configOptions = new DescribeConfigsOptions().timeoutMs(timeoutMillis);
      Config config = single(admin.describeConfigs(List.of(resource), configOptions).all());
      return List.of(rights, replication(description, config), retention(topic, config));
    } catch (UnknownTopicOrPartitionException e) {
      return List.of(
          Finding.error(
              "Topic " + topic + " does not exist.",
              "Create it, or grant CREATE on it to the service that writes it."
                  + " If Kabar has just started, check again in a minute."));
    } catch (AuthorizationException e) {
      return List.of(rights("topic " + topic, required, Set.of()));
    }
  }

  private Finding checkGroup(Admin admin, String group) {
    Set<AclOperation> required = Set.of(AclOperation.READ);
    try {
      var options =
          new DescribeConsumerGroupsOptions()
              .includeAuthorizedOperations(true)
              .timeoutMs(timeoutMillis);
      return rights(
          "group " + group,
          required,
          single(admin.describeConsumerGroups(List.of(group), options).all())
              .authorizedOperations());
    } catch (GroupIdNotFoundException e) {
      return Finding.warning(
          "No consumer has joined group " + group + " yet.",
          "If the service has not just started, grant it READ on the group.");
    } catch (AuthorizationException e) {
      return rights("group " + group, required, Set.of());
    }
  }

  static Finding rights(
      String resource, Set<AclOperation> required, @Nullable Set<AclOperation> granted) {
    if (granted == null) {
      return Finding.warning(
          "The broker does not report rights on " + resource + ".",
          "Make sure that this service has " + names(required.stream()) + ".");
    }
    String missing = names(required.stream().filter(right -> !granted.contains(right)));
    return missing.isEmpty()
        ? Finding.ok("Has " + names(required.stream()) + " on " + resource + ".")
        : Finding.error(
            "Lacks " + missing + " on " + resource + ".",
            "Grant this to the service's Kafka principal with kafka-acls.sh --add.");
  }

  private static String names(Stream<AclOperation> rights) {
    return rights.sorted().map(AclOperation::name).collect(joining(", "));
  }

  static Finding replication(TopicDescription topic, Config config) {
    int replicas = topic.partitions().stream().mapToInt(it -> it.replicas().size()).min().orElse(0);
    int inSync = topic.partitions().stream().mapToInt(it -> it.isr().size()).min().orElse(0);
    int minimum = Integer.parseInt(value(config, TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG, "1"));
    String state =
        topic.name()
            + " has replication factor "
            + replicas
            + " and min.insync.replicas="
            + minimum;
    if (inSync < replicas) {
      String message = state + ", with only " + inSync + " in sync.";
      String fix = "Restore the brokers that are down or lagging.";
      return inSync < minimum ? Finding.error(message, fix) : Finding.warning(message, fix);
    }
    if (minimum < 2 || replicas <= minimum) {
      String message = state + ": losing one broker can lose or block events.";
      String fix = "Use replication factor 3 and min.insync.replicas=2.";
      return replicas == 1 && minimum == 1
          ? Finding.singleCopy(message, fix)
          : Finding.warning(message, fix);
    }
    if (Boolean.parseBoolean(
        value(config, TopicConfig.UNCLEAN_LEADER_ELECTION_ENABLE_CONFIG, "false"))) {
      return Finding.warning(
          topic.name() + " allows a lagging replica to become leader, which loses events.",
          "Set unclean.leader.election.enable=false.");
    }
    return Finding.ok(state + ".");
  }

  static Finding retention(String topic, Config config) {
    if (value(config, TopicConfig.CLEANUP_POLICY_CONFIG, "")
        .contains(TopicConfig.CLEANUP_POLICY_COMPACT)) {
      return Finding.warning(
          topic + " is compacted: a later event of an order can replace an unread one.",
          "Set cleanup.policy=delete.");
    }
    long bytes = Long.parseLong(value(config, TopicConfig.RETENTION_BYTES_CONFIG, "-1"));
    if (bytes >= 0) {
      return Finding.warning(
          topic + " keeps only " + bytes + " bytes per partition: a burst can drop unread events.",
          "Set retention.bytes=-1.");
    }
    Duration kept =
        Duration.ofMillis(Long.parseLong(value(config, TopicConfig.RETENTION_MS_CONFIG, "-1")));
    String fix = "Set retention.ms=604800000 (7 days).";
    if (kept.isNegative()) {
      return Finding.warning(
          topic + " keeps events forever, including the data of erased customers.", fix);
    }
    return kept.compareTo(MINIMUM_RETENTION) < 0
        ? Finding.warning(
            topic
                + " keeps events for only "
                + kept.toMinutes()
                + " minutes: a longer outage drops unread events.",
            fix)
        : Finding.ok(topic + " keeps events for " + kept.toDays() + " days.");
  }

  private static String value(Config config, String name, String fallback) {
    return Optional.ofNullable(config.get(name)).map(ConfigEntry::value).orElse(fallback);
  }

  private static <K, V> V single(KafkaFuture<Map<K, V>> response) {
    try {
      return response.get().values().iterator().next();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof KafkaException known ? known : new KafkaException(e);
    } catch (InterruptedException e) {
      throw new InterruptException(e);
    }
  }
}
