package id.kabar.localstack.command;

import static id.kabar.localstack.command.Table.sentence;
import static id.kabar.localstack.command.Table.text;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

@Command(
    name = "notifications",
    description = {
      "Show, pause or resume the sending of emails.",
      "Pause and force apply to all instances and survive restarts until you resume."
    })
final class Notifications {

  @Command(description = "Show whether emails are being sent, and why not.")
  void status(@Mixin OperatorCall call) {
    call.get("/provider", Notifications::print);
  }

  @Command(description = "Pause sending; emails stay queued indefinitely.")
  void pause(@Mixin OperatorCall call, @Mixin Reason reason) {
    command(call, "pause", reason);
  }

  @Command(description = "End a pause or force and return to automatic control.")
  void resume(@Mixin OperatorCall call, @Mixin Reason reason) {
    command(call, "resume", reason);
  }

  @Command(description = "Send despite the circuit breaker and the provider's Retry-After.")
  void force(@Mixin OperatorCall call, @Mixin Reason reason) {
    command(call, "force", reason);
  }

  static final class Reason extends OperatorCall.Request {
    @Option(names = "--reason", required = true, description = "Reason for the audit log.")
    String reason = "";
  }

  private static void command(OperatorCall call, String command, Reason reason) {
    call.post("/provider/" + command, reason, Notifications::print);
  }

  static void print(JsonNode provider) {
    Terminal.say("%s", state(provider));
    if (provider.path("waiting").asLong() > 0) {
      Terminal.say(
          "Waiting emails: %s; the oldest is %s s overdue.",
          provider.path("waiting").asLong(), provider.path("oldestMillis").asLong() / 1_000);
    }
    JsonNode orders = provider.path("orders");
    if (!orders.isEmpty()) {
      Table.of(orders).print();
    }
  }

  /** Whether emails are sent, as a sentence. */
  static String state(JsonNode provider) {
    boolean open = text(provider, "gate").equals("OPEN");
    String words =
        switch (text(provider, "manual")) {
          case "PAUSED" -> "Sending is paused by {manualBy}: {manualReason}";
          case "FORCED" -> "Sending is forced by {manualBy}: {manualReason}";
          default -> open ? active(provider) : whyTheyWait(provider);
        };
    return sentence(provider, words);
  }

  private static String active(JsonNode provider) {
    return provider.path("orderServiceFailure").isString()
        ? "The provider is available, but reconciliation and emails that need a customer lookup are blocked: {orderServiceFailure}"
        : "Sending is active.";
  }

  private static String whyTheyWait(JsonNode provider) {
    if (provider.path("givingUp").asBoolean()) {
      return "The provider has been unavailable since {since}, longer than notification.outage.hold. Waiting emails become dead letters and are sent automatically when it recovers.";
    }
    String reason =
        switch (text(provider, "reason")) {
          case "REFUSED" -> "{refusal}. Sending resumes automatically once this is fixed.";
          case "THROTTLED" ->
              "rate limited by the provider for another %s s."
                  .formatted(Math.round(provider.path("throttledMillis").asLong() / 1_000.0));
          default ->
              text(provider, "gate").equals("PROBE")
                  ? "probing the provider with one email."
                  : "the provider is unavailable.";
        };
    return "Sending is suspended since {since}: " + reason;
  }
}
