package id.kabar.localstack.command;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.command.Chaos.CustomerOptions;
import id.kabar.localstack.history.chaos.Experiment.Options;
import id.kabar.localstack.history.chaos.SoakRun;
import id.kabar.localstack.servers.Java;
import id.kabar.localstack.servers.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "soak",
    description = {
      "Lets customers buy at a steady rate on a stack of its own, and watches what its processes"
          + " and tables take.",
      "Writes soak.md and soak.csv, and lets the history judge. Ctrl-C ends it all."
    })
final class Soak implements Callable<Integer> {

  @ParentCommand private Kabar kabar = new Kabar();

  @Option(
      names = "--minutes",
      defaultValue = "30",
      description = "How long (${DEFAULT-VALUE}); under 5 there is little to judge.")
  private double minutes;

  @Mixin private CustomerOptions customers = new CustomerOptions();

  @Override
  public Integer call() throws IOException {
    if (!Files.isExecutable(Java.program("jcmd"))) {
      throw new ServerFailed(
          "This needs a JDK 25, not only a runtime: its jcmd measures the heaps. Set JAVA_HOME to"
              + " one.");
    }
    Options options = customers.options(1, minutes, Set.of());
    Path home = kabar.dataOr(Checkout.find().dataOf("soak"));
    Terminal.title("Soaking for %.1f minutes; logs and report in %s", minutes, home);
    if (new SoakRun(LocalStack.onFreePorts(home), options, Terminal::say).run()) {
      Terminal.good("all is flat, and no promise was broken");
      return 0;
    }
    Terminal.error("something grows, or a promise was broken");
    return 1;
  }
}
