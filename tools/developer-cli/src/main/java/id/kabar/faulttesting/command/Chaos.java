package id.kabar.faulttesting.command;

import id.kabar.faulttesting.chaos.ChaosRun;
import id.kabar.faulttesting.chaos.Experiment.Options;
import id.kabar.faulttesting.chaos.Experiment.Options.FaultKind;
import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.command.LocalCli;
import id.kabar.operatorcli.output.Terminal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "chaos",
    description = {
      "Inject random faults into a separate stack under load and check the guarantees.",
      "The same seed injects the same faults at the same times. The run fails if no fault was in place during a request. Ctrl-C stops the stack."
    })
public final class Chaos implements Callable<Integer> {

  @ParentCommand private LocalCli kabar = new LocalCli(Map.of());

  @Option(names = "--seed", required = true, description = "Seed of the fault schedule.")
  private long seed;

  @Option(
      names = "--minutes",
      defaultValue = "5",
      description = "Minutes of fault injection (default: ${DEFAULT-VALUE}).")
  private double minutes;

  @Option(
      names = "--only",
      split = ",",
      description = "Inject only these kinds of fault: ${COMPLETION-CANDIDATES}.")
  private Set<FaultKind> kinds = Set.of();

  @Mixin private CustomerOptions customers = new CustomerOptions();

  @Override
  public Integer call() {
    Options options = customers.options(seed, minutes, kinds);
    Path home = kabar.dataOr(Checkout.find().dataOf("chaos-" + seed));
    Terminal.title(
        "Seed %s: injecting faults for %.1f minutes; logs and history in %s", seed, minutes, home);
    if (new ChaosRun(LocalStack.onFreePorts(home), options, Terminal::info)
        .run()
        .isCleanAndAtRest()) {
      Terminal.good("seed %s: all guarantees held", seed);
      return 0;
    }
    Terminal.error("seed %s: guarantees were violated", seed);
    return 1;
  }

  /** Options of the generated load. */
  static final class CustomerOptions {

    @Option(
        names = "--customers",
        description = "Concurrent customers (default: ${DEFAULT-VALUE}).")
    private int customers = 6;

    @Option(
        names = "--per-second",
        description = "Total orders per second (default: ${DEFAULT-VALUE}).")
    private double perSecond = 12;

    Options options(long seed, double minutes, Set<FaultKind> kinds) {
      Duration length = Duration.ofMillis((long) (minutes * 60_000));
      return new Options(seed, length, kinds, customers, perSecond);
    }
  }
}
