package id.kabar.localstack.command;

import id.kabar.localstack.Service;
import id.kabar.localstack.history.Fact.Delivery;
import id.kabar.localstack.history.Figures;
import id.kabar.localstack.history.History;
import id.kabar.localstack.history.HistoryCheck;
import id.kabar.localstack.history.Sources;
import id.kabar.localstack.history.Verdict;
import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServiceClient;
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
      "Compares payments, topic, dead letters and inbox with each other, once all news has"
          + " arrived.",
      "The stub remembers some 250,000 emails: leave out the orders of older ones by --since."
    })
final class Check implements Callable<Integer> {

  @Mixin private SiteOption on = new SiteOption();

  @Option(
      names = "--since",
      description = "Only orders created since then: " + PointInTime.EXAMPLES + ".")
  private Instant since = Instant.EPOCH;

  @Option(names = "--payments", description = "There must be at least so many.")
  private int payments;

  @Option(names = "--repeats", description = "There must be at least so many repeated records.")
  private int repeats;

  @Option(
      names = "--all-mailed",
      description = "Every payment must be mailed; a dead letter is not enough.")
  private boolean allMailed;

  @Option(
      names = "--replay",
      description = "Send open dead letters again until every payment is mailed.")
  private boolean replay;

  @Option(
      names = "--midway",
      description = "News may still be on its way, and the provider may be away.")
  private boolean midway;

  @Option(
      names = "--account",
      description = "Needless: the stub itself knows what it did before it was killed.")
  private @Nullable Path account;

  @Option(
      names = "--patience",
      description = "How long to wait for all news to arrive (${DEFAULT-VALUE}).")
  private int patienceSeconds = 180;

  @Option(
      names = "--history",
      description = "Judge what `kabar chaos` has written down, and nothing that runs.")
  private @Nullable Path history;

  @Override
  public Integer call() throws IOException {
    if (history != null) {
      Verdict verdict = HistoryCheck.judge(History.read(history));
      Terminal.say(verdict.toString().stripTrailing());
      return verdict.isSettled() ? 0 : 1;
    }
    if (account != null) {
      Terminal.caution("--account is needless: the email stub keeps a journal instead.");
    }
    try (Site site = on.site()) {
      return await(site.sources(), site.operator(Service.NOTIFICATION_SERVICE));
    }
  }

  private int await(Sources sources, ServiceClient operator) {
    long begun = System.nanoTime();
    Verdict before = null;
    while (true) {
      boolean late = System.nanoTime() - begun > patienceSeconds * 1e9;
      try {
        Verdict verdict = judge(sources);
        List<String> missing = missing(verdict);
        boolean lasts = verdict.isAtRest() && !verdict.isClean() && verdict.equals(before);
        if (missing.isEmpty() || lasts || late) {
          Terminal.say(verdict.toString().stripTrailing());
          if (!missing.isEmpty()) {
            Terminal.error("%s.", String.join("; ", missing));
          }
          return missing.isEmpty() ? 0 : 1;
        }
        if (replay && verdict.isAtRest() && verdict.figures().deadLettered() > 0) {
          operator.post("/dead-letters/replay", Map.of("since", since));
        }
        before = verdict;
      } catch (KafkaException | ServerFailed away) {
        if (late) {
          throw new ServerFailed(
              "Not everybody answers after %s s: %s".formatted(patienceSeconds, away.getMessage()),
              away);
        }
      }
      Polling.pause(Duration.ofMillis(500));
    }
  }

  private Verdict judge(Sources sources) {
    List<Delivery> inbox = List.of();
    try {
      inbox = sources.inbox();
    } catch (ServerFailed away) {
      if (!midway) {
        throw away;
      }
    }
    return HistoryCheck.judge(sources.read(inbox).since(since));
  }

  /** What there must be and is not, a sentence each. */
  private List<String> missing(Verdict verdict) {
    Figures figures = verdict.figures();
    List<String> missing = new ArrayList<>();
    if (!verdict.isClean()) {
      missing.add("promises are broken");
    }
    if (!midway && !verdict.isAtRest()) {
      missing.add(
          "%s payments are still on their way, %s emails unfinished"
              .formatted(figures.pending(), figures.sending()));
    }
    if (figures.payments() < payments) {
      missing.add("%s payments, not %s".formatted(figures.payments(), payments));
    }
    if (figures.repeats() < repeats) {
      missing.add("%s repeated records, not %s".formatted(figures.repeats(), repeats));
    }
    if ((allMailed || replay) && figures.mailed() < figures.payments()) {
      missing.add("%s of %s payments are mailed".formatted(figures.mailed(), figures.payments()));
    }
    return missing;
  }
}
