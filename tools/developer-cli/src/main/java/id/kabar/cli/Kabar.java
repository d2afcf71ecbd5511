package id.kabar.cli;

import id.kabar.faulttesting.command.Chaos;
import id.kabar.faulttesting.command.Check;
import id.kabar.faulttesting.command.Inject;
import id.kabar.faulttesting.command.Prove;
import id.kabar.faulttesting.command.Soak;
import id.kabar.faulttesting.command.Stub;
import id.kabar.localstack.command.LocalCli;
import id.kabar.oneserver.cli.CommandGroup;
import id.kabar.oneserver.cli.EntryPoint;
import id.kabar.oneserver.cli.ServerCli;
import id.kabar.operatorcli.OperatorCli;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The complete {@code kabar} command, composed of the commands of all modules. */
public final class Kabar {

  private static final List<Class<?>> FAULT_COMMANDS =
      List.of(Check.class, Chaos.class, Soak.class, Prove.class, Stub.class, Inject.class);

  private Kabar() {}

  public static void main(String[] args) throws IOException {
    if (EntryPoint.isArchiving()) {
      ArchiveTraining.run();
    }
    System.exit(EntryPoint.run(commandLine(System.getenv(), args), args));
  }

  /** The parser for these arguments; without any, it has all commands. */
  static CommandLine commandLine(Map<String, String> environment, String... args) {
    var local = new LocalCli(environment);
    CommandLine kabar =
        EntryPoint.compose(
            local,
            Stream.of(OperatorCli.COMMANDS, ServerCli.COMMANDS, LocalCli.COMMANDS, FAULT_COMMANDS)
                .map(part -> needed(part, args))
                .toList(),
            new ProviderGuard(local));
    var handler = kabar.getExecutionExceptionHandler();
    return kabar.setExecutionExceptionHandler(
        (problem, command, arguments) ->
            handler.handleExecutionException(translate(problem), command, arguments));
  }

  /** Reading the annotations of all commands takes longer than most commands do. */
  private static List<Class<?>> needed(List<Class<?>> commands, String[] args) {
    return args.length > 0 && CommandGroup.isCommand(args[0])
        ? commands.stream()
            .filter(it -> it.getAnnotation(Command.class).name().equals(args[0]))
            .toList()
        : commands;
  }

  /** An error of the Kafka client is the failure of a server, not a bug in the command. */
  private static Exception translate(Exception problem) {
    return problem instanceof KafkaException
        ? new ServerFailed(String.valueOf(problem.getMessage()), problem)
        : problem;
  }
}
