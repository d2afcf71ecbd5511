package id.kabar.faulttesting.chaos;

import id.kabar.faulttesting.history.Fact;
import id.kabar.faulttesting.history.Fact.Action;
import id.kabar.faulttesting.history.Fact.DeadLetter;
import id.kabar.faulttesting.history.Fact.Operation;
import id.kabar.faulttesting.history.Fact.Outcome;
import id.kabar.faulttesting.history.Fact.Run;
import id.kabar.faulttesting.history.Fact.Sample;
import id.kabar.faulttesting.history.History;
import id.kabar.faulttesting.history.HistoryCheck;
import id.kabar.faulttesting.history.Observation;
import id.kabar.faulttesting.history.Sources;
import id.kabar.faulttesting.history.Topics;
import id.kabar.faulttesting.history.Verdict;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.ShopDatabase;
import id.kabar.operatorcli.orders.ReconciliationWatch;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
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
import tools.jackson.databind.JsonNode;

/**
 * Runs a scenario on a new stack under load, waits until all events are processed, replays the dead
 * letters, and saves and checks the history.
 */
public final class Experiment {

  private static final String MARK = "chaos-run";
  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(10);

  private final LocalStack stack;
  private final Options options;
  private final Consumer<String> live;
  private final Queue<Fact> notes = new ConcurrentLinkedQueue<>();
  private final Shop shop;

  /**
   * Takes the stack's folder: a new one, or that of an earlier run, which is emptied.
   *
   * @param live receives progress messages
   * @throws ServerFailed if the folder contains other data
   */
  public Experiment(LocalStack stack, Options options, Consumer<String> live) {
    this.stack = stack;
    this.options = options;
    this.live = live;
    Path mark = stack.home().resolve(MARK);
    if (Files.exists(stack.home()) && !Files.exists(mark)) {
      throw new ServerFailed(
          "%s exists and was not created by an earlier run. Choose another folder with --data."
              .formatted(stack.home()));
    }
    stack.wipe();
    stack.folder().claim();
    shop = new Shop(ShopDatabase.of(stack), notes);
    try {
      Files.writeString(mark, "The next run deletes this folder.\n");
    } catch (IOException e) {
      throw new ServerFailed("%s cannot be written: %s".formatted(mark, e), e);
    }
  }

  /** Facts recorded during the run; thread-safe. */
  Queue<Fact> notes() {
    return notes;
  }

  Shop shop() {
    return shop;
  }

  /**
   * Starts the stack and checks the history of the scenario.
   *
   * @param orders where customers reach order-service
   * @param event the scenario; it must leave the stack healthy
   * @throws ServerFailed also if a log contains a customer's address
   */
  public Verdict run(URI orders, Runnable event) {
    Path templates = stack.home().resolve("templates").toAbsolutePath();
    EmailRequests.writeTemplates(templates);
    stack.with(Service.NOTIFICATION_SERVICE, "EMAIL_TEMPLATES", templates.toString());
    stack.with(Service.NOTIFICATION_SERVICE, Schedule.USUAL).start();
    Instant begun = Instant.now();
    Instant healed;
    Duration drained;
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
        new Customers(orders, shop, options, notes).buy(buying);
        awaitFirstPayment();
        event.run();
        healed = Instant.now();
        healedNanos = System.nanoTime();
      }
      drained = drain(healedNanos);
    }
    return judge(new Run(options.seed(), begun, healed, drained));
  }

  private void awaitFirstPayment() {
    if (!Polling.until(
        Duration.ofMinutes(5),
        Duration.ofMillis(100),
        () -> notes.stream().anyMatch(Experiment::isPayment))) {
      throw new ServerFailed("No order was paid within five minutes, so the run did not begin.");
    }
  }

  private static boolean isPayment(Fact fact) {
    return fact instanceof Operation call
        && call.outcome() == Outcome.OK
        && (call.action() == Action.PAY || call.action() == Action.PLACE_AND_PAY);
  }

  /** Records the consumer offsets if Kafka is available. */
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
      return; // an injected fault, recorded as a gap in the samples
    }
  }

  /**
   * Returns when nothing is in flight and no dead letter can be replayed, or when time is up.
   *
   * @return how long it took until nothing was in flight; null on timeout
   */
  private @Nullable Duration drain(long healed) {
    live.accept("Waiting until all events are processed ...");
    // Until reconciliation has caught up, a lost event looks like a finished one.
    if (!new ReconciliationWatch(operator(), "").awaitCaughtUp(Duration.ofMinutes(3))) {
      live.accept("Reconciliation has not caught up.");
    }
    Duration drained = null;
    int sent = 0;
    boolean open = true;
    int emptyReplays = 0; // the first may have lost a race with an automatic retry
    while (open && emptyReplays < 2 && System.nanoTime() - healed < DRAIN_TIMEOUT.toNanos()) {
      Polling.pause(Duration.ofMillis(500));
      try {
        // First, because a row is marked only after its event is in the outbox.
        if (ShopDatabase.of(stack).hasWaitingRows()) {
          continue;
        }
        Observation now = observe();
        if (now.verdict().isDrained()) {
          drained = drained == null ? Duration.ofNanos(System.nanoTime() - healed) : drained;
          open = now.history().all(DeadLetter.class).stream().anyMatch(it -> it.is("OPEN"));
          int replayed = open ? replay() : 0;
          sent += replayed;
          emptyReplays = replayed == 0 && now.verdict().isAtRest() ? emptyReplays + 1 : 0;
        }
      } catch (ServerFailed | KafkaException notYet) {
        live.accept("  (a service is not available yet: %s)".formatted(notYet.getMessage()));
      }
    }
    live.accept("Replayed %s dead letters.".formatted(sent));
    return drained;
  }

  /** Replays all open dead letters and returns how many the service accepted. */
  private int replay() {
    JsonNode job = operator().post("/dead-letters/replay", Map.of()).path("job");
    return job.path("letters").asInt(0) - job.path("refused").asInt(0);
  }

  private ServiceClient operator() {
    URI service = stack.management(Service.NOTIFICATION_SERVICE.label());
    return ServiceClient.asOperator(service, stack.operatorPassword());
  }

  private Verdict judge(Run run) {
    History history = observe().history().with(notes).with(List.of(run));
    Path file = stack.home().resolve("history.jsonl");
    try {
      history.write(file);
    } catch (IOException e) {
      throw new ServerFailed("%s cannot be written: %s".formatted(file, e), e);
    }
    Verdict verdict = HistoryCheck.judge(history);
    live.accept("%sHistory: %s".formatted(verdict, file));
    String logs = stack.home().resolve("logs").toString();
    Programs.Result matches = Programs.run(List.of("grep", "-rlaF", Customers.DOMAIN, logs));
    if (matches.code() != 1) { // 1 means no match
      throw new ServerFailed("A log contains a customer's address: " + matches.text());
    }
    return verdict;
  }

  private Observation observe() {
    return Observation.of(Sources.of(stack)::read, operator());
  }

  /**
   * The duration and load of an experiment.
   *
   * @param seed determines the requests and the faults
   * @param kinds of faults to inject; empty for all
   * @param perSecond orders of all customers together
   */
  public record Options(
      long seed, Duration length, Set<FaultKind> kinds, int customers, double perSecond) {

    /** The kinds of fault. */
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
      LONGTRANSACTION,
      RESTORE,
      DROP,
      SHOPKILL,
      SHOPDATABASE
    }

    public Options {
      if (length.isNegative() || length.isZero() || length.compareTo(Duration.ofHours(12)) > 0) {
        throw new IllegalArgumentException("--minutes must be above 0 and at most 720 (12 h).");
      }
      if (customers < 1 || customers > 1_000 || perSecond <= 0 || perSecond > 10_000) {
        throw new IllegalArgumentException(
            "--customers must be 1 to 1000, and --per-second above 0 and at most 10000.");
      }
    }
  }
}
