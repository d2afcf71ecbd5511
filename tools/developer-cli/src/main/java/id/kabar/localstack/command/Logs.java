package id.kabar.localstack.command;

import id.kabar.localstack.InstanceName;
import id.kabar.localstack.LocalStack;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.Programs;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
    name = "logs",
    description = {
      "Print the services' logs, or the log of one process.",
      "Without SERVICE, merges the logs of all instances of order-service, outbox-relay and notification-service by time."
    })
final class Logs implements Callable<Integer> {

  private static final Duration POLL = Duration.ofMillis(200);

  @ParentCommand private LocalCli kabar = new LocalCli(Map.of());

  @Parameters(
      arity = "0..1",
      paramLabel = "SERVICE[#N]",
      description = "Service or instance, such as outbox-relay#2 (default: instance 1).")
  private @Nullable String name;

  @Option(
      names = {"-f", "--follow"},
      description = "Keep printing new lines until Ctrl-C.")
  private boolean follow;

  @Option(
      names = {"-n", "--lines"},
      description = "Number of lines (default: ${DEFAULT-VALUE}).")
  private int lines = 50;

  @Override
  public Integer call() throws IOException {
    if (lines < 0) {
      throw new IllegalArgumentException("--lines must be 0 or more, not %s.".formatted(lines));
    }
    LocalStack stack = kabar.stackFor(ProcessCommand.LOGS);
    return name == null ? printMerged(stack) : print(stack, InstanceName.parse(name));
  }

  private int printMerged(LocalStack stack) throws IOException {
    var logs = new MergedLogs(stack.folder(), Terminal::printLines);
    if (logs.isEmpty()) {
      LocalCli.requireRunning(stack); // throws unless the services are about to start
    }
    logs.printLast(lines);
    if (!stack.isRunning()) {
      Terminal.error(
          "The stack in %s is stopped; these lines are from an earlier run.", stack.home());
    }
    while (follow && OutputReader.isPresent()) {
      Polling.pause(POLL);
      logs.printNew();
    }
    return follow ? 1 : 0;
  }

  private int print(LocalStack stack, InstanceName instance) throws IOException {
    Path log = stack.folder().log(instance);
    if (!Files.exists(log)) {
      throw new ServerFailed("%s has no log yet: %s does not exist.".formatted(instance, log));
    }
    if (!follow) {
      String last = Programs.output("tail", "-n", Integer.toString(lines), log.toString());
      Terminal.printLines(last.stripTrailing());
      return 0;
    }
    var reader = new LogReader(log);
    reader.seekToLast(lines);
    do {
      for (String line = reader.nextLine(); line != null; line = reader.nextLine()) {
        Terminal.printLines(line);
      }
      Polling.pause(POLL);
      reader.refresh();
    } while (OutputReader.isPresent());
    return 1;
  }
}
