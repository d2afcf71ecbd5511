package id.kabar.operatorcli;

import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.GlobalOptions;
import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.deployment.Platform;
import id.kabar.operatorcli.deployment.TargetOptions;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** One operator command, run in this JVM, and its output. */
public record CommandRun(int code, String output, String errors) {

  /** Runs a command on a machine without a local deployment. */
  public static CommandRun kabar(Map<String, String> environment, String... words) {
    return kabar(environment, null, words);
  }

  public static CommandRun kabar(
      Map<String, String> environment, @Nullable Deployment local, String[] words) {
    var cli =
        new GlobalOptions() {
          @Mixin private TargetOptions target = new TargetOptions();

          @Override
          public TargetOptions target() {
            return target;
          }

          @Override
          public Map<String, String> environment() {
            return GlobalOptions.withoutBlanks(environment);
          }

          @Override
          public Deployment localDeployment(@Nullable Platform platform) {
            return Optional.ofNullable(local).orElseThrow(() -> new NotRunning("Not running."));
          }

          @Override
          public Path templateFolder() {
            return Path.of(environment.getOrDefault("EMAIL_TEMPLATES", "target/templates"))
                .toAbsolutePath();
          }

          @Override
          public boolean watchesTemplateFolder() {
            return !environment.containsKey("SPRING_CONFIG_IMPORT");
          }
        };
    return of(() -> RootCommand.compose(cli, "kabar", List.of(needed(words))).execute(words));
  }

  /** As the kabar command does it: reading all commands takes longer than running one. */
  private static List<Class<?>> needed(String[] words) {
    List<Class<?>> named =
        OperatorCli.COMMANDS.stream()
            .filter(
                it -> words.length > 0 && it.getAnnotation(Command.class).name().equals(words[0]))
            .toList();
    return named.isEmpty() ? OperatorCli.COMMANDS : named;
  }

  private static CommandRun of(IntSupplier command) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    ByteArrayOutputStream output = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    try {
      System.setOut(new PrintStream(output, true, StandardCharsets.UTF_8));
      System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
      int code = command.getAsInt();
      return new CommandRun(
          code, output.toString(StandardCharsets.UTF_8), errors.toString(StandardCharsets.UTF_8));
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }
}
