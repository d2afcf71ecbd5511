package id.kabar.faulttesting.command;

import id.kabar.faulttesting.history.Fact.Delivery;
import id.kabar.faulttesting.history.Figures;
import id.kabar.faulttesting.history.History;
import id.kabar.faulttesting.history.HistoryCheck;
import id.kabar.faulttesting.history.Observation;
import id.kabar.faulttesting.history.Sources;
import id.kabar.faulttesting.history.Verdict;
import id.kabar.localstack.command.LocalDeploymentOption;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.orders.ReconciliationWatch;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
    name = "check",
    description = {
      "Verify that each email was sent once and in order.",
      "Waits until Kabar has no call left to make or repeat, then compares the databases, Kafka and the email stub. The stub keeps about 250,000 emails; exclude older orders with --since."
    })
public final class Check implements Callable<Integer> {

  @Mixin private LocalDeploymentOption on = new LocalDeploymentOption();

  @Option(
      names = "--since",
      description = "Check only orders created since this time: " + PointInTime.EXAMPLES + ".")
  private Instant since = Instant.EPOCH;

  @Option(names = "--payments", description = "Require at least this many payments.")
  private int payments;

  @Option(names = "--duplicates", description = "Require at least this many duplicate records.")
  private int duplicates;

  @Option(
      names = "--duplicate-requests",
      paramLabel = "N",
      description =
          "Require at least this many requests that the provider recognized as duplicates.")
  private int duplicateRequests;

  @Option(
      names = "--recovered",
      paramLabel = "N",
      description = "Require at least this many events that reconciliation has recovered.")
  private int recovered;

  @Option(
      names = "--all-mailed",
      description = "Require every email to be sent, not dead-lettered or discarded.")
  private boolean allMailed;

  @Option(names = "--replay", description = "Replay open dead letters until their emails are sent.")
  private boolean replay;

  @Option(
      names = "--allow-in-flight",
      description = "Allow pending emails and an unavailable provider.")
  private boolean allowInFlight;

  @Option(
      names = "--timeout",
      description = "Seconds to wait for pending emails (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 180;

  @Option(
      names = "--history",
      description = "Check a history file saved by `kabar chaos` instead of a running stack.")
  private @Nullable Path history;

  @Override
  public Integer call() throws IOException {
    if (history != null) {
      Verdict verdict = HistoryCheck.judge(History.read(history));
      Terminal.printLines(verdict.toString().stripTrailing());
      return verdict.isCleanAndAtRest() ? 0 : 1;
    }
    try (LocalDeployment deployment = on.localDeployment()) {
      if (!deployment.usesStub()) {
        throw new ServerFailed(
            "This command compares the ledger with the email stub, but this deployment sends through your email provider. Use `./kabar reconcile` instead.");
      }
      return await(
          Sources.of(deployment.endpoints()),
          deployment.operator(OperatorApi.NOTIFICATION_SERVICE));
    }
  }

  private int await(Sources sources, ServiceClient operator) {
    long begun = System.nanoTime();
    Verdict before = null;
    while (true) {
      boolean late = System.nanoTime() - begun > timeoutSeconds * 1e9;
      try {
        Observation stack =
            allowInFlight
                ? Observation.of(read(sources))
                : Observation.of(() -> read(sources), operator);
        Verdict verdict = stack.verdict();
        List<String> missing = missing(verdict);
        boolean lasts = verdict.isAtRest() && !verdict.isClean() && verdict.equals(before);
        if (missing.isEmpty() || lasts || late) {
          if (missing.isEmpty()) {
            missing = missingEffects(verdict.figures(), operator);
          }
          Terminal.printLines(verdict.toString().stripTrailing());
          if (!missing.isEmpty()) {
            Terminal.error("%s.", String.join("; ", missing));
          }
          if (stack.foreignEmails() > 0) {
            Terminal.error(
                "Kabar has no record of %s of the emails in the stub's inbox. If you sent a request to the stub yourself, as with curl, empty the inbox with `./kabar stub clear` and repeat the experiment.",
                stack.foreignEmails());
          }
          return missing.isEmpty() ? 0 : 1;
        }
        Figures figures = verdict.figures();
        if (replay
            && verdict.isDrained()
            && figures.deadLettered() + figures.awaitingReplay() > 0) {
          operator.post("/dead-letters/replay", Map.of("since", since));
        }
        before = verdict;
      } catch (KafkaException | ServerFailed unavailable) {
        if (late) {
          throw new ServerFailed(
              "A service is still unavailable after %s s: %s"
                  .formatted(timeoutSeconds, unavailable.getMessage()),
              unavailable);
        }
      }
      Polling.pause(Duration.ofSeconds(1));
    }
  }

  private History read(Sources sources) {
    List<Delivery> inbox = List.of();
    try {
      inbox = sources.inbox();
    } catch (ServerFailed unavailable) {
      if (!allowInFlight) {
        throw unavailable;
      }
    }
    return sources.read(inbox).since(since);
  }

  /** Describes each expectation that is not met. */
  private List<String> missing(Verdict verdict) {
    Figures figures = verdict.figures();
    List<String> missing = new ArrayList<>();
    if (!verdict.isClean()) {
      missing.add("guarantees are violated");
    }
    if (!allowInFlight && !verdict.isAtRest()) {
      missing.add(
          "the stack is not at rest; raise --timeout, or find the cause with `./kabar doctor`");
    }
    if (figures.payments() < payments) {
      missing.add(
          "found %s payments, expected at least %s".formatted(figures.payments(), payments));
    }
    if (figures.duplicates() < duplicates) {
      missing.add(
          "found %s duplicate records, expected at least %s"
              .formatted(figures.duplicates(), duplicates));
    }
    int expected = figures.emails() - (allMailed ? 0 : figures.withheld());
    if ((allMailed || replay) && figures.mailed() < expected) {
      missing.add("%s of %s emails were sent".formatted(figures.mailed(), expected));
    }
    return missing;
  }

  /** These counts are final once the stack is at rest, so there is nothing to wait for. */
  private List<String> missingEffects(Figures figures, ServiceClient operator) {
    List<String> missing = new ArrayList<>();
    if (figures.repeatedCalls() < duplicateRequests) {
      missing.add(
          "found %s duplicate requests to the provider, expected at least %s"
              .formatted(figures.repeatedCalls(), duplicateRequests));
    }
    if (recovered > 0) {
      int found =
          new ReconciliationWatch(operator, "?from=" + since)
              .report()
              .requiredAt("/balance/recovered")
              .asInt();
      if (found < recovered) {
        missing.add("found %s recovered events, expected at least %s".formatted(found, recovered));
      }
    }
    return missing;
  }
}
