package id.kabar.localstack.command;

import static java.util.stream.Collectors.joining;

import id.kabar.localstack.InstanceName;
import id.kabar.localstack.LocalStack;
import id.kabar.localstack.servers.OsProcess;
import id.kabar.localstack.servers.ServerProcess;
import id.kabar.operatorcli.deployment.NotRunning;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi.Style;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.json.JsonMapper;

@Command(
    name = "status",
    description = {
      "Show each process with its ports, health and memory.",
      "Exits with 3 unless all are up."
    })
final class Status implements Callable<Integer> {

  @ParentCommand private LocalCli kabar = new LocalCli(Map.of());

  @Option(names = "--json", description = "Print the status as JSON.")
  private boolean json;

  /** How a process is. */
  enum Health {
    /** It reports that it is ready. */
    UP(Style.fg_green),
    /** It is running, but is not ready or does not respond. */
    NOT_READY(Style.fg_yellow),
    /** It was stopped by SIGSTOP. */
    FROZEN(Style.fg_cyan),
    /** There is no process. */
    DOWN(Style.fg_red);

    private final Style style;

    Health(Style style) {
      this.style = style;
    }
  }

  /**
   * A process, as {@code --json} prints it.
   *
   * @param memoryMegabytes what it occupies right now, with the processes it has started
   * @param log where its output goes
   */
  record InstanceStatus(
      String name,
      String service,
      int instance,
      @Nullable Long pid,
      List<Integer> ports,
      Health health,
      @Nullable Instant startedAt,
      @Nullable Long memoryMegabytes,
      String log) {}

  /**
   * What {@code --json} prints.
   *
   * @param addresses where to reach what, by name
   */
  record StackStatus(
      String data,
      boolean running,
      Map<String, String> addresses,
      List<InstanceStatus> instances) {}

  @Override
  public Integer call() {
    LocalStack stack = json ? kabar.stack() : kabar.runningStack();
    boolean runs = stack.isRunning();
    // In parallel, because the health check of an unhealthy process waits for its timeout.
    List<InstanceStatus> all =
        stack.instances().entrySet().parallelStream()
            .map(each -> status(each.getKey(), each.getValue()))
            .toList();
    if (json) {
      var status =
          new StackStatus(stack.home().toString(), runs, runs ? addresses(stack) : Map.of(), all);
      Terminal.info(
          JsonMapper.shared().writerWithDefaultPrettyPrinter().writeValueAsString(status));
    } else {
      print(all);
      printAddresses(stack);
    }
    boolean up = runs && all.stream().allMatch(each -> each.health() == Health.UP);
    return up ? 0 : NotRunning.EXIT_CODE;
  }

  private static InstanceStatus status(InstanceName name, ServerProcess server) {
    OsProcess process = server.process().orElse(null);
    Health health = server.isReady() ? Health.UP : Health.NOT_READY;
    if (process == null) {
      health = Health.DOWN;
    } else if (process.isFrozen()) {
      health = Health.FROZEN;
    }
    long memory = process == null ? 0 : process.memory() / 1_000_000;
    return new InstanceStatus(
        name.toString(),
        name.service().label(),
        name.number(),
        process == null ? null : process.pid(),
        server.ports(),
        health,
        process == null ? null : process.startedAt().orElse(null),
        memory == 0 ? null : memory,
        server.log().toString());
  }

  /** Where to reach what, by name. */
  private static Map<String, String> addresses(LocalStack stack) {
    Map<String, String> addresses = new LinkedHashMap<>();
    addresses.put("orders", stack.orders().toString());
    addresses.put("emailStub", stack.emailStub().toString());
    addresses.put("operators", stack.management("notification-service").toString());
    addresses.put("ordersDatabase", stack.jdbcUrl("orders"));
    addresses.put("notificationsDatabase", stack.jdbcUrl("notifications"));
    addresses.put("kafka", stack.bootstrapServers());
    addresses.put("operatorPassword", stack.operatorPassword());
    stack.folder().templates().ifPresent(folder -> addresses.put("templates", folder.toString()));
    return addresses;
  }

  static void printAddresses(LocalStack stack) {
    Terminal.info("");
    addresses(stack).forEach((name, value) -> Terminal.info("  %-22s %s", name, value));
    if (stack.folder().token(null) != null) {
      Terminal.info("`./kabar token` prints a token for the orders API.");
    }
  }

  private static void print(List<InstanceStatus> all) {
    Table table = new Table("NAME", "PID", "PORTS", "HEALTH", "MEMORY", "UP FOR");
    long megabytes = 0;
    for (InstanceStatus each : all) {
      Long memory = each.memoryMegabytes();
      megabytes += memory == null ? 0 : memory;
      table.row(
          each.name(),
          each.pid(),
          each.ports().stream().map(String::valueOf).collect(joining(" ")),
          Terminal.styled(each.health().style, each.health().name().replace('_', ' ')),
          memory == null ? null : memory + " MB",
          each.startedAt() == null ? null : upFor(each.startedAt()));
    }
    table.print();
    Terminal.info("%nTotal memory: %.1f GB.", megabytes / 1000.0);
  }

  private static String upFor(Instant startedAt) {
    Duration up = Duration.between(startedAt, Instant.now());
    if (up.isNegative()) {
      up = Duration.ZERO; // the machine's clock has been set back since
    }
    return up.toHours() > 0
        ? "%s h %s min".formatted(up.toHours(), up.toMinutesPart())
        : "%s min %s s".formatted(up.toMinutes(), up.toSecondsPart());
  }
}
