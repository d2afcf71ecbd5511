package id.kabar.localstack.command;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.util.function.Consumer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The process that a command is about. */
final class Instance {

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command = CommandSpec.create();

  @Parameters(
      paramLabel = "SERVICE[#N]",
      description = "Service or instance, such as outbox-relay#2 (default: instance 1).")
  private String name = "";

  /**
   * Does something to it while it runs.
   *
   * @param message printed afterwards, with its name and process id
   */
  void change(Consumer<ServerProcess> change, String message) throws IOException {
    LocalStack stack = stack();
    try (var _ = stack.folder().lock()) {
      ServerProcess instance = stack.instance(name);
      long pid =
          instance
              .process()
              .orElseThrow(
                  () ->
                      new ServerFailed(
                          "%1$s is not running. `./kabar start %1$s` starts it."
                              .formatted(instance.name())))
              .pid();
      change.accept(instance);
      Terminal.info(message, instance.name(), pid);
      stack.remember();
    }
  }

  void start() throws IOException {
    LocalStack stack = stack();
    try (var _ = stack.folder().lock()) {
      ServerProcess instance = stack.instance(name);
      boolean ran = instance.isAlive();
      long begun = System.nanoTime();
      if (!ran) {
        stack.start(name);
      }
      Terminal.info(
          ran ? "%s is already running (process %s)." : "%s (process %s) is ready after %.1f s.",
          instance.name(),
          instance.process().map(OsProcess::pid).orElse(null),
          (System.nanoTime() - begun) / 1e9);
    }
  }

  private LocalStack stack() {
    return ((LocalCli) command.root().userObject())
        .runningStackFor(ProcessCommand.named(command.name()));
  }
}
