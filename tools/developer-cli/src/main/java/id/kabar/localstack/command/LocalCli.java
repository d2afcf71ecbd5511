package id.kabar.localstack.command;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.ClassRecording;
import id.kabar.localstack.ExternalProvider;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.PortOffsets;
import id.kabar.localstack.Service;
import id.kabar.localstack.TemplateChoice;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.localstack.deployment.StackDeployment;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.oneserver.ServerFolder;
import id.kabar.oneserver.command.SharedOptions;
import id.kabar.operatorcli.deployment.Deployment;
import id.kabar.operatorcli.deployment.GlobalOptions;
import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.deployment.Platform;
import id.kabar.operatorcli.deployment.TargetOptions;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands of the local stack. As the parent of all commands, it also finds the deployment on
 * this machine.
 */
@Command
public final class LocalCli implements GlobalOptions {

  public static final List<Class<?>> COMMANDS =
      List.of(
          Up.class,
          Status.class,
          Demo.class,
          Pay.class,
          Logs.class,
          Psql.class,
          Topic.class,
          Bench.class);

  @Mixin(name = SharedOptions.NAME)
  private SharedOptions options;

  public LocalCli(Map<String, String> environment) {
    options = new SharedOptions(environment);
  }

  @Override
  public TargetOptions target() {
    return options.target();
  }

  @Override
  public Map<String, String> environment() {
    return options.environment();
  }

  @Override
  public Optional<Path> serverFolder() {
    return options.folder().selected().map(ServerFolder::path);
  }

  @Override
  public Deployment localDeployment(@Nullable Platform platform) {
    Optional<ServerFolder> server = selectedServer(platform);
    return server.isPresent() ? server.get().deployment() : demoDeployment(platform);
  }

  Optional<ServerFolder> selectedServer(@Nullable Platform platform) {
    Optional<ServerFolder> server = options.folder().selected();
    boolean other =
        options.data().isPresent() || (platform != null && platform != Platform.COMPOSE);
    if (server.isPresent() && other) {
      throw new IllegalArgumentException(
          "%s is a server folder, but --on, --data or KABAR_DATA selects another deployment. Remove that option, or run the command elsewhere."
              .formatted(server.get()));
    }
    return server;
  }

  /**
   * Never the deployment of a server folder. A data folder selects its local stack and no other.
   */
  LocalDeployment demoDeployment(@Nullable Platform platform) {
    if (options.data().isEmpty()) {
      String composeConfig = environment().get("KABAR_COMPOSE_CONFIG"); // set by the script kabar
      return composeConfig == null
          ? LocalDeployment.find(stack(), platform)
          : LocalDeployment.onComposeNetworks(composeConfig);
    }
    if (platform != null && platform != Platform.LOCAL) {
      throw new IllegalArgumentException(
          "--data or KABAR_DATA selects a local stack and cannot be combined with --on %s. Remove one of them."
              .formatted(platform));
    }
    return new StackDeployment(requireRunning(stack()));
  }

  @Override
  public Path templateFolder() {
    return options
        .folder()
        .selected()
        .map(ServerFolder::templates)
        .orElseGet(this::templateFolderOfStack);
  }

  private Path templateFolderOfStack() {
    LocalStack stack = stack();
    return stack
        .folder()
        .templates()
        .filter(_ -> stack.isRunning())
        .orElseGet(new TemplateChoice(stack.folder(), environment())::ofNewStack);
  }

  @Override
  public boolean watchesTemplateFolder() {
    if (options.folder().selected().isPresent()) {
      return true;
    }
    LocalStack stack = stack();
    return stack.isRunning()
        ? stack.folder().templates().isPresent()
        : !new TemplateChoice(stack.folder(), environment()).isLeftToConfiguration();
  }

  /** The setting that would make a new stack use the user's own email provider. */
  public Optional<String> externalProvider() {
    return ExternalProvider.find(environment(), Path.of(""));
  }

  /** The stack of the chosen folder, whether it runs or not. */
  LocalStack stack() {
    int portOffset = options.portOffset();
    if (portOffset < 0 || portOffset > PortOffsets.MAXIMUM) {
      throw new IllegalArgumentException(
          "The port offset must be between 0 and %s, not %s."
              .formatted(PortOffsets.MAXIMUM, portOffset));
    }
    return LocalStack.at(dataOr(Checkout.find().data()), portOffset)
        .withProviderFrom(environment());
  }

  /** The chosen folder, or another where none was chosen. */
  public Path dataOr(Path other) {
    return options.data().orElse(other);
  }

  /** The stack of the chosen folder, unless Kabar runs on Compose or kind instead. */
  LocalStack stackFor(ProcessCommand command) {
    LocalStack stack = stack();
    Optional<Platform> other = platformInsteadOf(stack);
    if (other.isPresent()) {
      throw new NotRunning(command.adviceFor(other.get()));
    }
    return stack;
  }

  private Optional<Platform> platformInsteadOf(LocalStack stack) {
    return options.data().isPresent() || stack.isRunning()
        ? Optional.empty()
        : LocalDeployment.inContainers()
            .filter(LocalDeployment::runs)
            .map(LocalDeployment::platform)
            .findFirst();
  }

  LocalStack runningStackFor(ProcessCommand command) {
    return requireRunning(stackFor(command));
  }

  static LocalStack requireRunning(LocalStack stack) {
    if (!stack.isRunning()) {
      throw new NotRunning(
          "No stack is running in %s. `./kabar up` starts one.".formatted(stack.home()));
    }
    return stack;
  }

  @Command(description = "Stop all services and keep their data.")
  void down(
      @Option(
              names = "--wipe",
              description = "Also delete the data, the logs and the operator password.")
          boolean wipe)
      throws IOException {
    LocalStack stack = stack();
    platformInsteadOf(stack).map(ProcessCommand.DOWN::adviceFor).ifPresent(Terminal::caution);
    if (!Files.exists(stack.home())) {
      Terminal.info("There is no stack in %s.", stack.home());
      return;
    }
    try (var _ = stack.folder().lock()) {
      long running = stack.instances().values().stream().filter(ServerProcess::isAlive).count();
      List<ClassRecording> recordings = stack.recordings();
      stack.stop();
      Terminal.info(
          running == 0 ? "Nothing was running in %2$s." : "Stopped %1$s processes of %2$s.",
          running,
          stack.home());
      if (wipe) {
        stack.wipe();
        Terminal.info("Deleted %s.", stack.home());
      } else if (!recordings.isEmpty()) {
        createStartupCaches(recordings);
      }
    }
  }

  private static void createStartupCaches(List<ClassRecording> recordings) {
    Terminal.info("Caching classes for faster starts takes about a minute; Ctrl-C skips it.");
    try {
      ClassRecording.createCaches(recordings);
    } catch (CompletionException e) {
      Terminal.caution("%s%nKabar also starts without this cache.", Terminal.lines(e.getMessage()));
    }
  }

  @Command(description = "Kill a process with SIGKILL.")
  void kill(@Mixin Instance instance) throws IOException {
    instance.change(
        server -> {
          server.kill();
          if (server.isAlive()) {
            throw new ServerFailed(
                "%s is still running after SIGKILL. Check that it belongs to your user."
                    .formatted(server.name()));
          }
        },
        "Killed %1$s (process %2$s). Restart it with `./kabar start %1$s`.");
  }

  @Command(description = "Suspend a process with SIGSTOP; its connections stay open.")
  void freeze(@Mixin Instance instance) throws IOException {
    instance.change(
        ServerProcess::freeze,
        "Suspended %1$s (process %2$s). Resume it with `./kabar thaw %1$s`.");
  }

  @Command(description = "Resume a suspended process with SIGCONT.")
  void thaw(@Mixin Instance instance) throws IOException {
    instance.change(ServerProcess::thaw, "Resumed %s (process %s).");
  }

  @Command(description = "Stop one process gracefully.")
  void stop(@Mixin Instance instance) throws IOException {
    instance.change(
        ServerProcess::stop, "Stopped %1$s (process %2$s). Restart it with `./kabar start %1$s`.");
  }

  @Command(description = "Start a process that was stopped or killed, or that crashed.")
  void start(@Mixin Instance instance) throws IOException {
    instance.start();
  }

  @Command(description = "Set the number of instances of a service.")
  void scale(
      @Parameters(
              arity = "1..*",
              paramLabel = "SERVICE=COUNT",
              description =
                  "outbox-relay or notification-service and up to 32 instances, such as outbox-relay=4.")
          Map<String, Integer> counts)
      throws IOException {
    LocalStack stack = runningStackFor(ProcessCommand.SCALE);
    try (var _ = stack.folder().lock()) {
      counts.forEach(
          (service, count) -> {
            stack.scale(Service.named(service), count);
            Terminal.good("%s: %s ready", service, count);
          });
    }
  }

  @Command(
      description = {
        "Print a test token for the orders API.",
        "Requires a stack started with `up --secure`. Send the token in the header `Authorization: Bearer TOKEN`."
      })
  void token(
      @Option(
              names = "--customer",
              description = "Limit the token to the orders of this email address.")
          @Nullable String customer) {
    String token = stack().folder().token(customer);
    if (token == null) {
      throw new ServerFailed(
          "This stack does not require tokens. Start one that does with `./kabar up --secure`.");
    }
    Terminal.info(token);
  }

  @Command(description = "Print where Kabar is running: local, compose or kind.")
  void where(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      Terminal.info(deployment.platform().toString());
    }
  }
}
