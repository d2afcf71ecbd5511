package id.kabar.localstack.command;

import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.joining;

import id.kabar.localstack.TopicReader;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Polling;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "topic", description = "Print a topic's records with email addresses masked.")
final class Topic implements Runnable {

  private static final Pattern ADDRESS =
      Pattern.compile("[^\\s\"<>,:;@\\\\]+@([^\\s\"<>,:;@\\\\]+)");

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
  public void run() {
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
      } while (follow);
    }
  }

  private void print(ConsumerRecord<String, String> record) {
    String address = "%s@%s".formatted(record.partition(), record.offset());
    Terminal.info("%s  key %s", Terminal.styled(Style.bold, address), record.key());
    Terminal.info(
        "  %s",
        TopicReader.headers(record).entrySet().stream()
            .map(header -> header.getKey() + "=" + shown(header.getValue()))
            .collect(joining("  ")));
    Terminal.info("  %s", shown(record.value()));
  }

  private @Nullable String shown(@Nullable String text) {
    return full || text == null ? text : masked(text);
  }

  /** Keeps an address's domain, which is enough for testing. */
  static String masked(String text) {
    return ADDRESS.matcher(text).replaceAll("***@$1");
  }
}
