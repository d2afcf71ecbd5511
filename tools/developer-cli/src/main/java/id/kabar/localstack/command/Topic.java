package id.kabar.localstack.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.joining;

import id.kabar.localstack.TopicReader;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.output.Times;
import id.kabar.serviceclient.Polling;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "topic", description = "Print a topic's records with email addresses masked.")
final class Topic implements Callable<Integer> {

  private static final Pattern ADDRESS =
      Pattern.compile("[^\\s\"<>,:;@\\\\]+@([^\\s\"<>,:;@\\\\]+)");

  private static final String ORIGIN = "kafka_dlt-original-";

  @Mixin private LocalDeploymentOption on = new LocalDeploymentOption();

  @Parameters(paramLabel = "TOPIC", description = "order.paid, order.events or order.paid.DLT.")
  private String topic = "";

  @Option(
      names = {"-n", "--last"},
      description = "Number of records per partition (default: ${DEFAULT-VALUE}).")
  private int last = 20;

  @Option(names = "--full", description = "Do not mask addresses.")
  private boolean full;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new records until Ctrl-C.")
  private boolean follow;

  @Override
  public Integer call() {
    try (LocalDeployment deployment = on.preferringLocalStack();
        TopicReader topics = new TopicReader(deployment.kafka())) {
      Map<TopicPartition, Long> next = topics.ends();
      TreeSet<String> names = new TreeSet<>();
      next.keySet().forEach(partition -> names.add(partition.topic()));
      next.keySet().removeIf(partition -> !partition.topic().equals(topic));
      if (next.isEmpty()) {
        throw new IllegalArgumentException(
            "Unknown topic '%s'. Available: %s.".formatted(topic, String.join(", ", names)));
      }
      next.replaceAll((_, end) -> Math.max(0, end - last));
      do {
        List<ConsumerRecord<String, String>> records = topics.records(next);
        records.sort(comparingLong(ConsumerRecord::timestamp));
        records.forEach(this::print);
        if (follow && records.isEmpty()) {
          Polling.pause(Duration.ofMillis(500));
        }
      } while (follow && OutputReader.isPresent());
    }
    return follow ? 1 : 0;
  }

  private void print(ConsumerRecord<String, String> record) {
    String address = "%s@%s".formatted(record.partition(), record.offset());
    Terminal.info("%s  key %s", Terminal.styled(Style.bold, address), record.key());
    Terminal.info("  %s", headers(record.headers().toArray()));
    Terminal.info("  %s", shown(record.value()));
  }

  String headers(Header... headers) {
    return Stream.of(headers)
        .sorted(comparing(Header::key))
        .map(header -> header.key() + "=" + shown(text(header)))
        .collect(joining("  "));
  }

  /** By Spring Kafka's convention, a dead letter's origin consists of binary numbers. */
  private static String text(Header header) {
    ByteBuffer value = ByteBuffer.wrap(requireNonNullElse(header.value(), new byte[0]));
    String name = header.key();
    if (name.equals(ORIGIN + "partition") && value.remaining() == Integer.BYTES) {
      return Integer.toString(value.getInt());
    }
    if (name.equals(ORIGIN + "offset") && value.remaining() == Long.BYTES) {
      return Long.toString(value.getLong());
    }
    if (name.equals(ORIGIN + "timestamp") && value.remaining() == Long.BYTES) {
      return Times.exact(Instant.ofEpochMilli(value.getLong()));
    }
    return UTF_8.decode(value).toString();
  }

  private @Nullable String shown(@Nullable String text) {
    return full || text == null ? text : masked(text);
  }

  /** Keeps an address's domain, which is enough for testing. */
  static String masked(String text) {
    return ADDRESS.matcher(text).replaceAll("***@$1");
  }
}
