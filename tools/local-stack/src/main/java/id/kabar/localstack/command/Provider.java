package id.kabar.localstack.command;

import id.kabar.localstack.Service;
import id.kabar.localstack.history.Sources;
import id.kabar.localstack.servers.Polling;
import id.kabar.localstack.servers.ServerFailed;
import id.kabar.localstack.servers.ServiceClient;
import java.time.Duration;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@Command(
    name = "provider",
    description = "Breaks the email stub's answers, mends them, or prints its account.")
final class Provider {

  private static final String FAULTS = "/__admin/faults";

  @Command(description = "Switches on a fault; the stub's README describes them.")
  void breaks(
      @Mixin SiteOption on,
      @Parameters(paramLabel = "JSON", description = "Like '{\"mode\":\"status\",\"status\":503}'")
          String fault,
      @Option(names = "--until-felt", description = "Wait until it has met so many calls.")
          int felt,
      @Option(
              names = "--patience",
              defaultValue = "120",
              description = "How long to wait for them (${DEFAULT-VALUE}).")
          int patienceSeconds) {
    try {
      JsonMapper.shared().readTree(fault);
    } catch (JacksonException e) {
      throw new IllegalArgumentException("The fault is no JSON: " + e.getOriginalMessage(), e);
    }
    try (Site site = on.site()) {
      ServiceClient stub = ServiceClient.of(site.url(Service.EMAIL_STUB));
      long before = calls(stub);
      stub.call("PUT", FAULTS, fault).orFail();
      Terminal.say("The provider breaks: %s", fault);
      boolean enough =
          Polling.until(
              Duration.ofSeconds(patienceSeconds),
              Duration.ofMillis(100),
              () -> felt == 0 || calls(stub) - before >= felt);
      if (!enough) {
        throw new ServerFailed(
            "Within %s s the provider had fewer than %s calls.".formatted(patienceSeconds, felt));
      }
      if (felt > 0) {
        Terminal.say("%s calls have met it.", calls(stub) - before);
      }
    }
  }

  @Command(description = "Switches off all faults.")
  void works(@Mixin SiteOption on) {
    try (Site site = on.site()) {
      ServiceClient.of(site.url(Service.EMAIL_STUB)).call("DELETE", FAULTS, null).orFail();
      Terminal.say("The provider works.");
    }
  }

  @Command(description = "Prints what the stub did under each key, a line of JSON each.")
  void account(@Mixin SiteOption on) {
    try (Site site = on.site()) {
      Terminal.say(String.join("\n", Sources.account(site.url(Service.EMAIL_STUB))));
    }
  }

  private static long calls(ServiceClient stub) {
    JsonNode inbox = stub.get("/__admin/inbox?countsOnly=true");
    return Stream.of("accepted", "repeated", "refused")
        .mapToLong(what -> inbox.required(what).asLong())
        .sum();
  }
}
