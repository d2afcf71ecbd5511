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
      "Whether emails are sent, and an operator's last word on it.",
      "A command counts for all instances of notification-service, restarts included, until resume."
    })
final class Notifications {

  @Command(description = "Whether the provider is called, as the instance sees it that is asked.")
  void status(@Mixin OperatorCall call) {
    call.get("/provider", Notifications::print);
  }

  @Command(description = "Sends no emails: they wait, however long.")
  void pause(@Mixin OperatorCall call, @Mixin Reason reason) {
    command(call, "pause", reason);
  }

  @Command(description = "Ends pause or force: the circuit breaker decides again.")
  void resume(@Mixin OperatorCall call, @Mixin Reason reason) {
    command(call, "resume", reason);
  }

  @Command(description = "Calls the provider whatever the circuit breaker says and it asked for.")
  void force(@Mixin OperatorCall call, @Mixin Reason reason) {
    command(call, "force", reason);
  }

  static final class Reason extends OperatorCall.Request {
    @Option(names = "--reason", required = true, description = "Why.")
    String reason = "";
  }

  private static void command(OperatorCall call, String command, Reason reason) {
    call.post("/provider/" + command, reason, Notifications::print);
  }

  static void print(JsonNode provider) {
    Terminal.say("%s", state(provider));
    if (provider.path("waiting").asLong() > 0) {
      Terminal.say(
          "%s wait; the oldest should have gone %s s ago.",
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
          case "PAUSED" -> "Emails wait by order of {manualBy}: {manualReason}";
          case "FORCED" ->
              "The provider is called whatever the circuit breaker says, by order of {manualBy}:"
                  + " {manualReason}";
          default -> open ? "Emails are sent." : whyTheyWait(provider);
        };
    return sentence(provider, words);
  }

  private static String whyTheyWait(JsonNode provider) {
    if (provider.path("givingUp").asBoolean()) {
      return "The provider has been away since {since}, longer than emails wait: each is reported"
          + " as a dead letter, and sent once it is back.";
    }
    String reason =
        switch (text(provider, "reason")) {
          case "REFUSED" -> "{refusal}. They go once that is mended.";
          case "THROTTLED" ->
              "the provider asked for a pause, %s s more."
                  .formatted(Math.round(provider.path("throttledMillis").asLong() / 1_000.0));
          default ->
              text(provider, "gate").equals("PROBE")
                  ? "one of them finds out whether the provider is back."
                  : "the provider fails.";
        };
    return "Emails wait since {since}: " + reason;
  }
}
