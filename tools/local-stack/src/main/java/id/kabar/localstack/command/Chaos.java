package id.kabar.localstack.command;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.history.chaos.ChaosRun;
import id.kabar.localstack.history.chaos.Experiment.Options;
import id.kabar.localstack.history.chaos.Experiment.Options.FaultKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "chaos",
    description = {
      "Breaks a stack of its own at random while customers buy, heals it, and lets its history"
          + " judge.",
      "The same seed breaks the same things at the same times. Ctrl-C ends and undoes it all."
    })
final class Chaos implements Callable<Integer> {

  @ParentCommand private Kabar kabar = new Kabar();

  @Option(names = "--seed", required = true, description = "Decides what is broken when.")
  private long seed;

  @Option(
      names = "--minutes",
      defaultValue = "5",
      description = "How long things are broken (${DEFAULT-VALUE}); healing comes after it.")
  private double minutes;

  @Option(
      names = "--only",
      split = ",",
      description = "Of the seed's faults only those: ${COMPLETION-CANDIDATES}.")
  private Set<FaultKind> kinds = Set.of();

  @Mixin private CustomerOptions customers = new CustomerOptions();

  @Override
  public Integer call() {
    Options options = customers.options(seed, minutes, kinds);
    Path home = kabar.dataOr(Checkout.find().dataOf("chaos-" + seed));
    Terminal.title(
        "Seed %s: things break for %.1f minutes; logs and history in %s", seed, minutes, home);
    if (new ChaosRun(LocalStack.onFreePorts(home), options, Terminal::say).run().isSettled()) {
      Terminal.good("seed %s: no promise was broken", seed);
      return 0;
    }
    Terminal.error("seed %s: promises were broken", seed);
    return 1;
  }

  /** Who buys while a stack is looked at. */
  static final class CustomerOptions {

    @Option(names = "--customers", description = "How many buy at once (${DEFAULT-VALUE}).")
    private int customers = 6;

    @Option(
        names = "--per-second",
        description = "Orders of all of them in a second (${DEFAULT-VALUE}).")
    private double perSecond = 12;

    Options options(long seed, double minutes, Set<FaultKind> kinds) {
      Duration length = Duration.ofMillis((long) (minutes * 60_000));
      return new Options(seed, length, kinds, customers, perSecond);
    }
  }
}
