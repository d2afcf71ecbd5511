package id.kabar.localstack.history.chaos;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.history.Fact;
import id.kabar.localstack.history.Fact.DeadLetter;
import id.kabar.localstack.history.Fact.Run;
import id.kabar.localstack.history.Fact.Sample;
import id.kabar.localstack.history.History;
import id.kabar.localstack.history.HistoryCheck;
import id.kabar.localstack.history.Sources;
import id.kabar.localstack.history.Topics;
import id.kabar.localstack.history.Verdict;
import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.Programs;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServiceClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A new stack on which customers buy while something happens to it. Then its news comes to rest,
 * its dead letters are sent again, and its history is written down and judged.
 */
public final class Experiment {

  private static final String MARK = "chaos-run";
  private static final Duration LONGEST_REST = Duration.ofMinutes(10);

  private final LocalStack stack;
  private final Options options;
  private final Consumer<String> live;
  private final Queue<Fact> notes = new ConcurrentLinkedQueue<>();

  /**
   * Takes the stack's folder: a new one, or that of an earlier run, which is emptied.
   *
   * @param live hears how it goes on
   * @throws ServerFailed if the folder holds what somebody may want to keep
   */
  public Experiment(LocalStack stack, Options options, Consumer<String> live) {
    this.stack = stack;
    this.options = options;
    this.live = live;
    Path mark = stack.home().resolve(MARK);
    if (Files.exists(stack.home()) && !Files.exists(mark)) {
      throw new ServerFailed(
          "%s is there, and is not of an earlier run, which would be deleted. Choose another folder with --data."
              .formatted(stack.home()));
    }
    stack.wipe();
    stack.folder().claim();
    try {
      Files.writeString(mark, "The next run here deletes all of this.\n");
    } catch (IOException e) {
      throw new ServerFailed("%s cannot be written: %s".formatted(mark, e), e);
    }
  }

  /** What many threads write down meanwhile. */
  Queue<Fact> notes() {
    return notes;
  }

  /**
   * Starts the stack and judges what becomes of it.
   *
   * @param orders where customers reach order-service
   * @param event what happens while customers buy; all must be well after it
   * @throws ServerFailed also if a log tells a customer's address
   */
  public Verdict run(URI orders, Runnable event) {
    stack.with(Service.NOTIFICATION_SERVICE, Schedule.USUAL).start();
    Instant begun = Instant.now();
    Instant healed;
    Duration settled;
    try (Topics topics = new Topics(stack.bootstrapServers());
        ExecutorService sampling = Executors.newVirtualThreadPerTaskExecutor()) {
      sampling.execute(
          () -> {
            while (!sampling.isShutdown()) {
              Polling.pause(Duration.ofSeconds(1));
              sample(topics);
            }
          });
      long healedNanos; // the machine's clock may be set meanwhile
      try (ExecutorService buying = Executors.newVirtualThreadPerTaskExecutor()) {
        new Customers(orders, options, notes).buy(buying);
        event.run();
        healed = Instant.now();
        healedNanos = System.nanoTime();
      }
      settled = settle(healedNanos);
    }
    return judge(new Run(options.seed(), begun, healed, settled));
  }

  /** Writes down how far the consumers are, whenever Kafka answers. */
  private void sample(Topics topics) {
    try {
      Map<TopicPartition, Long> next = topics.progress();
      Map<TopicPartition, Long> ends = topics.ends();
      Instant now = Instant.now();
      ends.forEach(
          (partition, end) -> {
            if (partition.topic().equals(History.TOPIC)) {
              long offset = next.getOrDefault(partition, 0L);
              notes.add(new Sample(now, partition.partition(), offset, end));
            }
          });
    } catch (ServerFailed | KafkaException away) {
      return; // Kafka is broken on purpose: the gap in the samples says so
    }
  }

  /**
   * Returns when nothing is on its way and no dead letter is open, or when time is up.
   *
   * @return how long it took until nothing was on its way; null if it never was
   */
  private @Nullable Duration settle(long healed) {
    live.accept("Waiting until nothing is on its way ...");
    Duration settled = null;
    int sent = 0;
    boolean open = true;
    while (open && System.nanoTime() - healed < LONGEST_REST.toNanos()) {
      Polling.pause(Duration.ofMillis(500));
      try {
        History history = history();
        if (HistoryCheck.judge(history).isAtRest()) {
          settled = settled == null ? Duration.ofNanos(System.nanoTime() - healed) : settled;
          open = history.all(DeadLetter.class).stream().anyMatch(it -> it.is("OPEN"));
          sent += open ? replay() : 0;
        }
      } catch (ServerFailed | KafkaException notYet) {
        live.accept("  (not everybody answers yet: %s)".formatted(notYet.getMessage()));
      }
    }
    live.accept("%s dead letters were sent again.".formatted(sent));
    return settled;
  }

  /** Sends all open dead letters again; how many were. */
  private int replay() {
    URI service = stack.management(Service.NOTIFICATION_SERVICE.label());
    return ServiceClient.asOperator(service, stack.operatorPassword())
        .post("/dead-letters/replay", Map.of())
        .path("job")
        .path("letters")
        .asInt(0);
  }

  private Verdict judge(Run run) {
    History history = history().with(notes).with(List.of(run));
    Path file = stack.home().resolve("history.jsonl");
    try {
      history.write(file);
    } catch (IOException e) {
      throw new ServerFailed("%s cannot be written: %s".formatted(file, e), e);
    }
    Verdict verdict = HistoryCheck.judge(history);
    live.accept("%sHistory: %s".formatted(verdict, file));
    String logs = stack.home().resolve("logs").toString();
    Programs.Result telling = Programs.run(List.of("grep", "-rlaF", Customers.DOMAIN, logs));
    if (telling.code() != 1) { // which says that there is none
      throw new ServerFailed("No log may tell a customer's address: " + telling.text());
    }
    return verdict;
  }

  private History history() {
    Sources sources = Sources.of(stack);
    return sources.read(sources.inbox());
  }

  /**
   * How long an experiment lasts, and how hard its customers work.
   *
   * @param seed decides what they do, and what is broken when
   * @param kinds of faults to inject; empty for all
   * @param perSecond orders of all customers together
   */
  public record Options(
      long seed, Duration length, Set<FaultKind> kinds, int customers, double perSecond) {

    /** What can be broken. */
    public enum FaultKind {
      KILL,
      FREEZE,
      STOP,
      RESTART,
      SCALE,
      ABSENCE,
      PROVIDER,
      NETWORK,
      CLOCK,
      DISKFULL,
      LONGTRANSACTION
    }

    public Options {
      if (length.isNegative() || length.isZero() || length.compareTo(Duration.ofHours(12)) > 0) {
        throw new IllegalArgumentException("A run lasts more than nothing and at most 12 h.");
      }
      if (customers < 1 || customers > 1_000 || perSecond <= 0 || perSecond > 10_000) {
        throw new IllegalArgumentException(
            "There can be 1 to 1000 customers, who place up to 10000 orders a second.");
      }
    }
  }
}
