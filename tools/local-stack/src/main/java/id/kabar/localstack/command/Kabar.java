package id.kabar.localstack.command;

import id.kabar.localstack.Checkout;
import id.kabar.localstack.InstanceName;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.Service;
import id.kabar.localstack.servers.Programs;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;

/**
 * All of Kabar on this machine: what its commands share, and those of them that are a few lines.
 */
@Command(
    name = "kabar",
    description = "Runs all of Kabar on this machine, each part as a process of its own.",
    scope = ScopeType.INHERIT, // all commands have help, a version and the same exit codes
    mixinStandardHelpOptions = true,
    versionProvider = Kabar.Version.class,
    synopsisSubcommandLabel = "COMMAND",
    usageHelpAutoWidth = true,
    subcommands = {
      Up.class,
      Status.class,
      Demo.class,
      Pay.class,
      Check.class,
      Chaos.class,
      Soak.class,
      Prove.class,
      DeadLetters.class,
      Notifications.class,
      Email.class,
      Order.class,
      Forget.class,
      Outbox.class,
      Provider.class,
      Plant.class,
      Psql.class,
      Topic.class,
      Bench.class
    },
    exitCodeListHeading = "%nExit codes:%n",
    exitCodeList = {
      "0:done, and whatever was judged is as promised",
      "1:it did not work, or a promise is broken; the message says why",
      "2:the command was not understood",
      "3:no stack runs, or not all of it does (status)"
    })
public final class Kabar {

  static final int NOT_RUNNING = 3;

  /** A command needs a running Kabar, and there is none where it looked. */
  static final class NotRunning extends RuntimeException {
    NotRunning(String message) {
      super(message);
    }
  }

  /** The version and commit that the build has written into the jar's manifest. */
  static final class Version implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String built = getClass().getPackage().getImplementationVersion();
      return new String[] {"kabar " + Objects.requireNonNullElse(built, "(classes without a jar)")};
    }
  }

  @Option(
      names = "--data",
      scope = ScopeType.INHERIT,
      defaultValue = "${env:KABAR_DATA}",
      description =
          "Where the stack keeps its data (KABAR_DATA; .kabar in the checkout, ~/.kabar/stack of a"
              + " release).")
  private @Nullable Path data;

  @Option(
      names = "--port-offset",
      scope = ScopeType.INHERIT,
      defaultValue = "${env:KABAR_PORT_OFFSET:-0}",
      description = "Added to every port, for a second stack (KABAR_PORT_OFFSET; 0).")
  private int portOffset;

  public static void main(String[] args) {
    System.exit(commandLine().execute(args));
  }

  static CommandLine commandLine() {
    return new CommandLine(new Kabar())
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Instant.class, new PointInTime(Clock.system(ZoneId.systemDefault())))
        .registerConverter(UUID.class, Kabar::id)
        .setExecutionExceptionHandler(Kabar::explain);
  }

  /** The stack of the chosen folder, whether it runs or not. */
  LocalStack stack() {
    if (portOffset < 0 || portOffset > 40_000) {
      throw new IllegalArgumentException(
          "The port offset must be between 0 and 40000, not %s.".formatted(portOffset));
    }
    return LocalStack.at(dataOr(Checkout.find().data()), portOffset);
  }

  /** The chosen folder, or another where none was chosen. */
  Path dataOr(Path other) {
    return data == null ? other : data;
  }

  /** The stack of the chosen folder, if anything of it runs. */
  LocalStack runningStack() {
    LocalStack stack = stack();
    if (!stack.isRunning()) {
      throw new NotRunning("No stack runs on %s. `./kabar up` starts one.".formatted(stack.home()));
    }
    return stack;
  }

  @Command(description = "Stops everything in order; the data is kept unless --wipe is given.")
  void down(
      @Option(names = "--wipe", description = "Delete the data, the logs and the password too.")
          boolean wipe)
      throws IOException {
    LocalStack stack = stack();
    if (!Files.exists(stack.home())) {
      Terminal.say("There is no stack on %s.", stack.home());
      return;
    }
    try (var _ = stack.folder().lock()) {
      long running = stack.instances().values().stream().filter(ServerProcess::isAlive).count();
      stack.stop();
      Terminal.say(
          running == 0 ? "Nothing ran on %2$s." : "Stopped %1$s processes of %2$s.",
          running,
          stack.home());
      if (wipe) {
        stack.wipe();
        Terminal.say("Deleted %s.", stack.home());
      }
    }
  }

  @Command(description = "SIGKILL: it ends at once and can save nothing.")
  void kill(@Mixin Instance instance) throws IOException {
    instance.change(
        ServerProcess::kill, "%1$s (process %2$s) is killed. `./kabar start %1$s` brings it back.");
  }

  @Command(description = "SIGSTOP: it keeps its connections and does nothing.")
  void freeze(@Mixin Instance instance) throws IOException {
    instance.change(
        ServerProcess::freeze, "%1$s (process %2$s) is frozen. `./kabar thaw %1$s` lets it go on.");
  }

  @Command(description = "SIGCONT: a frozen one goes on where it was.")
  void thaw(@Mixin Instance instance) throws IOException {
    instance.change(ServerProcess::thaw, "%s (process %s) goes on.");
  }

  @Command(description = "Lets it finish what it has begun and end.")
  void stop(@Mixin Instance instance) throws IOException {
    instance.change(
        ServerProcess::stop,
        "%1$s (process %2$s) is stopped. `./kabar start %1$s` brings it back.");
  }

  @Command(description = "Starts one that was stopped, killed or has crashed.")
  void start(@Mixin Instance instance) throws IOException {
    instance.start();
  }

  @Command(description = "Starts or ends instances until there are so many of each.")
  void scale(
      @Parameters(
              arity = "1..*",
              paramLabel = "SERVICE=COUNT",
              description = "For instance outbox-relay=4; notification-service can be scaled too.")
          Map<String, Integer> counts)
      throws IOException {
    LocalStack stack = runningStack();
    try (var _ = stack.folder().lock()) {
      counts.forEach(
          (service, count) -> {
            stack.scale(Service.named(service), count);
            Terminal.good("%s: %s ready", service, count);
          });
    }
  }

  @Command(description = "Prints what a service has written.")
  int logs(
      @Parameters(paramLabel = "SERVICE[#N]", description = "As in `status`; alone: number 1.")
          String name,
      @Option(
              names = {"-f", "--follow"},
              description = "Go on with what is written from now on, until Ctrl-C.")
          boolean follow,
      @Option(
              names = {"-n", "--lines"},
              defaultValue = "50",
              description = "How many of the last lines (${DEFAULT-VALUE}).")
          int lines)
      throws IOException, InterruptedException {
    Path log = stack().folder().log(InstanceName.parse(name));
    if (!Files.exists(log)) {
      throw new ServerFailed("%s has written nothing yet: there is no %s.".formatted(name, log));
    }
    String last = Integer.toString(lines);
    if (follow) {
      Process tail =
          new ProcessBuilder("tail", "-n", last, "-F", log.toString()).inheritIO().start();
      Runtime.getRuntime().addShutdownHook(new Thread(tail::destroy)); // it would go on for ever
      return tail.waitFor();
    }
    Terminal.say(Programs.output("tail", "-n", last, log.toString()).stripTrailing());
    return 0;
  }

  @Command(
      description = {
        "Prints a token for the orders API of a stack that was started with --secure:",
        "curl -H \"Authorization: Bearer $(${sys:kabar.command:-./kabar} token)\""
            + " localhost:8080/orders"
      })
  void token(
      @Option(names = "--customer", description = "Only for this customer's orders.")
          @Nullable String customer) {
    String token = stack().folder().token(customer);
    if (token == null) {
      throw new ServerFailed(
          "This stack asks for no tokens. `./kabar up --secure` starts one that does.");
    }
    Terminal.say(token);
  }

  @Command(description = "Says where Kabar runs: local, compose or kind.")
  void where(@Mixin SiteOption on) {
    try (Site site = on.site()) {
      Terminal.say(site.platform().toString());
    }
  }

  private static UUID id(String typed) {
    try {
      return UUID.fromString(typed);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(
          "'%s' is no id, such as 019b2f04-7d3c-7b1e-9c55-3f0d6a2e8b11".formatted(typed));
    }
  }

  // What a person can understand and mend is a sentence; anything else is a fault of ours and shows
  // where.
  private static int explain(Exception problem, CommandLine command, ParseResult arguments)
      throws Exception {
    int code =
        switch (problem) {
          case NotRunning _ -> NOT_RUNNING;
          case IllegalArgumentException _ -> CommandLine.ExitCode.USAGE;
          case ServerFailed _, KafkaException _ -> CommandLine.ExitCode.SOFTWARE;
          default -> throw problem;
        };
    Terminal.error("%s", problem.getMessage());
    return code;
  }
}
