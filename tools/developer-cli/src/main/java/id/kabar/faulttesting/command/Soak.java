package id.kabar.faulttesting.command;

import id.kabar.faulttesting.chaos.Experiment.Options;
import id.kabar.faulttesting.chaos.SoakRun;
import id.kabar.faulttesting.command.Chaos.CustomerOptions;
import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.command.LocalCli;
import id.kabar.localstack.servers.Java;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "soak",
    description = {
      "Run a steady load on a separate stack and detect leaks.",
      "Tracks memory, files, threads and table sizes, writes soak.md and soak.csv, and verifies the guarantees."
    })
public final class Soak implements Callable<Integer> {

  @ParentCommand private LocalCli kabar = new LocalCli(Map.of());

  @Option(
      names = "--minutes",
      defaultValue = "30",
      description = "Duration (default: ${DEFAULT-VALUE}). Trends need at least 5.")
  private double minutes;

  @Mixin private CustomerOptions customers = new CustomerOptions();

  @Override
  public Integer call() throws IOException {
    if (!Files.isExecutable(Java.program("jcmd"))) {
      throw new ServerFailed(
          "This needs a JDK 25, not only a runtime: its jcmd measures the heaps. Set JAVA_HOME to one.");
    }
    Options options = customers.options(1, minutes, Set.of());
    Path home = kabar.dataOr(Checkout.find().dataOf("soak"));
    Terminal.title("Soaking for %.1f minutes; logs and report in %s", minutes, home);
    if (new SoakRun(LocalStack.onFreePorts(home), options, Terminal::info).run()) {
      Terminal.good("Resource usage is stable and all guarantees held.");
      return 0;
    }
    Terminal.error("Resource usage grew or a guarantee was violated; see soak.md.");
    return 1;
  }
}
