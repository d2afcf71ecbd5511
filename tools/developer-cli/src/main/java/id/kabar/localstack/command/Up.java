package id.kabar.localstack.command;

import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;
import static java.util.stream.Collectors.toCollection;

import id.kabar.localstack.LocalStack;
import id.kabar.localstack.PortOffsets;
import id.kabar.localstack.TemplateChoice;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.localstack.deployment.StackDeployment;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.operatorcli.deployment.OperatorApi;
import id.kabar.operatorcli.emails.Notifications;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;

@Command(
    name = "up",
    description = {
      "Start all services and verify them with one test order.",
      "Runs until Ctrl-C. In a checkout, it first builds what is missing or out of date. If the environment selects your own email provider, that provider is used and no test order is placed.",
      "notification-service watches EMAIL_TEMPLATES, by default the folder templates beside compose.yaml (~/.kabar/templates for a read-only release)."
    })
public final class Up implements Callable<Integer> {

  private static final String NEXT =
      """

      Try next
        ./kabar demo                          pay test orders and time their emails
        ./kabar logs -f                       follow each email through the services
        ./kabar kill outbox-relay#1           kill a relay; the other takes over
        ./kabar freeze notification-service   suspend the service; resume it with `thaw`
        ./kabar topic order.paid              show the records in Kafka
        ./kabar psql orders                   open the orders database
        ./kabar status                        show processes, ports and health
        ./kabar down                          stop everything, keep the data\
      """;

  private static final Duration FLOW_TIMEOUT = Duration.ofSeconds(60);

  @ParentCommand private LocalCli kabar = new LocalCli(Map.of());

  @Option(
      names = {"-d", "--detach"},
      description = "Run in the background until `kabar down`.")
  private boolean detached;

  /** How notification-service hands emails to the stub. */
  private enum Protocol {
    HTTP,
    SMTP
  }

  @Option(
      names = "--email",
      defaultValue = "http",
      description = "Protocol to email-stub: http (default), or smtp with TLS and login.")
  private Protocol email = Protocol.HTTP;

  @Option(
      names = "--secure",
      description = "Require tokens for the orders API. `kabar token` issues test tokens.")
  private boolean secure;

  private volatile boolean stopping;

  @Override
  public Integer call() throws IOException {
    long start = System.nanoTime();
    LocalStack stack = kabar.stack().recordingClasses();
    Optional<String> provider = kabar.externalProvider();
    if (provider.isPresent() && email == Protocol.SMTP) {
      throw new IllegalArgumentException(
          "--email smtp selects email-stub, but %s selects your own provider. Remove one of them."
              .formatted(provider.get()));
    }
    // Ends the stack in order if this command is ended, until a detached one is complete.
    Thread stopHook = new Thread(() -> stop(stack), "stop");
    try (var _ = stack.folder().lock()) {
      Set<String> running = running(stack);
      if (!running.isEmpty()) {
        throw new ServerFailed(
            """
            A stack is already running in %s (%s).
            `./kabar status` shows it, `./kabar down` stops it, `./kabar start SERVICE` starts what is down.
            To start a second stack: `./kabar --data OTHER-FOLDER %s up`.\
            """
                .formatted(
                    stack.home(), String.join(", ", running), PortOffsets.optionBeside(stack)));
      }
      Terminal.title("Starting Kabar with its data in %s", stack.home());
      if (!detached) {
        stack.diesWithThisJvm(); // also by SIGKILL, which runs no hook
      }
      Runtime.getRuntime().addShutdownHook(stopHook);
      stack.folder().mailBySmtp(email == Protocol.SMTP);
      stack.folder().askForTokens(secure);
      stack.folder().externalProvider(provider.orElse(null));
      stack.folder().readsOwnShop(false); // until order-service starts with such settings
      new TemplateChoice(stack.folder(), kabar.environment()).reset();
      stack.start(
          instance ->
              Terminal.good(
                  "%-24s %5.1f s   port %s",
                  instance.name(), seconds(start), instance.ports().getFirst()));
      verifyFlow(new StackDeployment(stack));
      if (detached) {
        Runtime.getRuntime().removeShutdownHook(stopHook);
      }
    }
    Terminal.title("%nReady in %.1f s.", seconds(start));
    Status.printAddresses(stack);
    Terminal.info(
        "%nTry the orders API in Swagger UI: %s", stack.orders().resolve("/swagger-ui/index.html"));
    if (provider.isEmpty()) {
      Terminal.info(NEXT);
    }
    if (!detached) {
      Terminal.info("\nCtrl-C stops everything.");
      reportUntilStopped(stack);
      if (!stopping) {
        Runtime.getRuntime().removeShutdownHook(stopHook);
        Terminal.info("All processes have exited.");
      }
    }
    return 0;
  }

  /**
   * Verifies a new stack with one order. A missing email does not fail the start; its cause and the
   * fix are printed.
   */
  public static void verifyFlow(LocalDeployment deployment) {
    if (isSuspended(deployment)) {
      return;
    }
    if (!deployment.usesStub()) {
      Terminal.caution(
          "Emails go through your own provider, so no test order was placed. Check it with `./kabar doctor` and `./kabar email test --to ADDRESS`.");
      return;
    }
    Shop shop = new Shop(deployment);
    Shop.Order order = shop.place(1);
    shop.pay(order);
    long paid = System.nanoTime();
    while (shop.awaitEmail(order, Duration.ofSeconds(3)) == null) {
      if (isSuspended(deployment)) {
        return;
      }
      if (System.nanoTime() - paid > FLOW_TIMEOUT.toNanos()) {
        Terminal.caution(
            "All services are running, but no email arrived within %s s for order %s. Run `./kabar doctor` to find the cause.",
            FLOW_TIMEOUT.toSeconds(), order.id());
        return;
      }
    }
    Terminal.good(
        "Test order %s was paid, and its email arrived after %s ms",
        order.id(), Duration.ofNanos(System.nanoTime() - paid).toMillis());
  }

  /** Whether an operator or the provider has suspended sending; if so, prints the reason. */
  private static boolean isSuspended(LocalDeployment deployment) {
    JsonNode outbox = deployment.operator(OperatorApi.OUTBOX_RELAY).get("/outbox");
    boolean paused = outbox.path("paused").isObject();
    if (paused) {
      Terminal.caution(
          "%s. Resume it with `./kabar outbox resume`.",
          sentence(
              outbox,
              "The outbox was paused at {paused/since} by {paused/operator} ({paused/reason})"));
    }
    JsonNode provider = deployment.operator(OperatorApi.NOTIFICATION_SERVICE).get("/provider");
    boolean byOperator = text(provider, "manual").equals("PAUSED");
    boolean throttled = !byOperator && provider.path("throttledMillis").asLong(0) > 0;
    if (byOperator || throttled) {
      Terminal.caution(
          byOperator ? "%s. Resume it with `./kabar notifications resume --reason TEXT`." : "%s",
          Notifications.state(provider));
    }
    return paused || byOperator || throttled;
  }

  /** Reports the processes that start and exit, also through other commands. */
  private void reportUntilStopped(LocalStack stack) {
    Set<String> before = running(stack);
    while (!stopping && !before.isEmpty()) {
      Polling.pause(Duration.ofSeconds(1));
      stack.adoptOthers();
      Set<String> now = running(stack);
      if (!stopping && !now.isEmpty()) {
        for (String name : before) {
          if (!now.contains(name)) {
            Terminal.info(
                "%1$s exited. See `./kabar logs %1$s`, and restart it with `./kabar start %1$s`.",
                name);
          }
        }
        for (String name : now) {
          if (!before.contains(name)) {
            Terminal.info("%s started.", name);
          }
        }
      }
      before = now;
    }
  }

  private void stop(LocalStack stack) {
    stopping = true;
    stack.adoptOthers();
    int running = running(stack).size();
    if (running > 0) {
      Terminal.info("\nStopping ...");
    }
    stack.stop();
    if (running > 0) {
      Terminal.info("Stopped %s processes. The data is kept in %s.", running, stack.home());
    }
  }

  private static Set<String> running(LocalStack stack) {
    return stack.instances().values().stream()
        .filter(ServerProcess::isAlive)
        .map(ServerProcess::name)
        .collect(toCollection(TreeSet::new));
  }

  private static double seconds(long start) {
    return (System.nanoTime() - start) / 1e9;
  }
}
