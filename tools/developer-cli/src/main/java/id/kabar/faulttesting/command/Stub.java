package id.kabar.faulttesting.command;

import id.kabar.faulttesting.history.Sources;
import id.kabar.localstack.Service;
import id.kabar.localstack.command.LocalDeploymentOption;
import id.kabar.localstack.deployment.LocalDeployment;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.serviceclient.Polling;
import id.kabar.serviceclient.ServerFailed;
import id.kabar.serviceclient.ServiceClient;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Command(
    name = "stub",
    description = "Make email-stub fail, reset it, or list or clear its deliveries.")
public final class Stub {

  private static final String FAULTS = "/__admin/faults";

  @Command(description = "Enable one of the faults listed in docs/reference/email-stub.md.")
  void fail(
      @Mixin LocalDeploymentOption on,
      @Parameters(
              paramLabel = "JSON",
              description = "The fault, such as '{\"mode\":\"status\",\"status\":503}'")
          String fault,
      @Option(
              names = "--await",
              paramLabel = "N",
              description = "Wait until the stub has received this many requests.")
          int awaited,
      @Option(
              names = "--timeout",
              paramLabel = "SECONDS",
              defaultValue = "120",
              description = "Timeout for --await (default: ${DEFAULT-VALUE}).")
          int timeoutSeconds) {
    try {
      JsonMapper.shared().readTree(fault);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "The fault is not valid JSON: " + e.getOriginalMessage(), e);
    }
    try (LocalDeployment deployment = on.localDeployment()) {
      ServiceClient stub = ServiceClient.of(deployment.url(Service.EMAIL_STUB));
      long before = calls(stub);
      stub.call("PUT", FAULTS, fault).orFail();
      Terminal.info("Fault enabled: %s", fault);
      boolean enough =
          Polling.until(
              Duration.ofSeconds(timeoutSeconds),
              Duration.ofMillis(100),
              () -> awaited == 0 || calls(stub) - before >= awaited);
      if (!enough) {
        throw new ServerFailed(
            "Within %s s the stub received fewer than %s requests."
                .formatted(timeoutSeconds, awaited));
      }
      if (awaited > 0) {
        Terminal.info("The stub received %s requests.", calls(stub) - before);
      }
    }
  }

  @Command(description = "Disable all faults.")
  void reset(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      ServiceClient.of(deployment.url(Service.EMAIL_STUB)).call("DELETE", FAULTS, null).orFail();
      Terminal.info("All faults are disabled.");
    }
  }

  @Command(description = "Print the stub's counts per idempotency key as JSON lines.")
  void deliveries(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      Terminal.printLines(String.join("\n", Sources.keyCounts(deployment.url(Service.EMAIL_STUB))));
    }
  }

  @Command(
      description = {
        "Delete the stub's emails and idempotency keys.",
        "Use it while no email is pending. `kabar check` then needs --since, because it cannot find the emails of earlier orders."
      })
  void clear(@Mixin LocalDeploymentOption on) {
    try (LocalDeployment deployment = on.localDeployment()) {
      ServiceClient.of(deployment.url(Service.EMAIL_STUB))
          .call("DELETE", "/__admin/inbox", null)
          .orFail();
      Terminal.info(
          "The stub's inbox is empty. Exclude earlier orders from `./kabar check` with --since %s.",
          Instant.now());
    }
  }

  private static long calls(ServiceClient stub) {
    JsonNode inbox = stub.get("/__admin/inbox?countsOnly=true");
    return Stream.of("accepted", "repeated", "refused")
        .mapToLong(what -> inbox.required(what).asLong())
        .sum();
  }
}
