package id.kabar.localstack.command;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.servers.Java;
import id.kabar.operatorcli.output.ChildOutput;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Hands over to the benchmarks, which have a class path and servers of their own. */
@Command(
    name = "bench",
    description = {
      "Benchmark Kabar and its baselines and write a report.",
      "Runs one short workload by default; `bench -- --full` takes over an hour. `bench -- --help` lists the options."
    })
final class Bench implements Callable<Integer> {

  @Parameters(paramLabel = "-- OPTIONS", description = "Options passed to the benchmarks.")
  private List<String> options = List.of();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Path checkout = Checkout.find().sources();
    Path target = checkout.resolve("tools/benchmarks/target");
    if (!Files.exists(target.resolve("benchmarks.jar"))) {
      throw new ServerFailed(
          "The benchmarks are not built: `./mvnw -Pall -pl :benchmarks -am -Dmaven.test.skip=true package` builds them.");
    }
    List<String> command =
        new ArrayList<>(
            Java.command(
                "-Xmx1g",
                "-Dlogback.configurationFile=id/kabar/localstack/command/logback.xml",
                "-Dkabar.checkout=" + checkout,
                "-cp",
                target.resolve("benchmarks.jar") + ":" + target + "/lib/*",
                "id.kabar.benchmarks.Benchmarks"));
    command.addAll(options);
    return ChildOutput.run(new ProcessBuilder(command).inheritIO());
  }
}
