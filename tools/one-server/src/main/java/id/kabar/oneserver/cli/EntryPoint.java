package id.kabar.oneserver.cli;

import id.kabar.oneserver.command.SharedOptions;
import id.kabar.operatorcli.RootCommand;
import id.kabar.operatorcli.output.Terminal;
import java.net.http.HttpClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import tools.jackson.databind.json.JsonMapper;

/** Makes a command behave the same from both entry points. */
public final class EntryPoint {

  private EntryPoint() {}

  /**
   * Adds the version, the help layout and the guard to {@link RootCommand#compose}.
   *
   * @param root has {@link SharedOptions} as a mixin
   * @param execution runs a command that the guard has accepted
   */
  public static CommandLine compose(
      Object root, List<List<Class<?>>> parts, IExecutionStrategy execution) {
    CommandLine kabar = HelpLayout.apply(RootCommand.compose(root, version(), parts));
    return kabar.setExecutionStrategy(
        new TargetGuard(SharedOptions.of(kabar.getCommandSpec()), execution));
  }

  /** Runs the process's only command to its end, and fails it if its output was lost. */
  public static int run(CommandLine kabar, String[] args) {
    if (isArchiving()) {
      loadCommonClasses();
    }
    IExecutionStrategy strategy = kabar.getExecutionStrategy();
    kabar.setExecutionStrategy(
        arguments -> {
          Terminal.suggestCommandsWith(StackOptions.typedIn(arguments));
          return strategy.execute(arguments);
        });
    int code = kabar.execute(args);
    if (System.out.checkError()) {
      Terminal.error(
          "The output could not be written, because its pipe is closed or its disk is full. The command has not undone any change.");
      return code == 0 ? CommandLine.ExitCode.SOFTWARE : code;
    }
    return code;
  }

  /** Whether this is the run of {@code --help} whose classes the script kabar archives. */
  public static boolean isArchiving() {
    return Boolean.getBoolean("kabar.archiving");
  }

  private static void loadCommonClasses() {
    @SuppressWarnings("UnusedVariable") // Jackson reads them
    record Sample(String name, List<Integer> numbers, Instant at) {}
    JsonMapper json = JsonMapper.shared();
    String text =
        json.writeValueAsString(Map.of("sample", new Sample("", List.of(1), Instant.EPOCH)));
    json.treeToValue(json.readTree(text).required("sample"), Sample.class);
    HttpClient.newHttpClient().close();
  }

  private static String version() {
    String built = EntryPoint.class.getPackage().getImplementationVersion();
    return "kabar " + Objects.requireNonNullElse(built, "(classes without a jar)");
  }
}
