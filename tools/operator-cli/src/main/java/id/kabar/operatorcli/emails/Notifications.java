package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.output.Table.sentence;
import static id.kabar.operatorcli.output.Table.text;

import id.kabar.operatorcli.output.CutOff;
import id.kabar.operatorcli.output.Table;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.operatorcli.request.RequiredReason;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

@Command(
    name = "notifications",
    description = {
      "Show, pause or resume the sending of emails.",
      "Pause and force apply to all instances and survive restarts until you resume."
    })
public final class Notifications {

  @Command(description = "Show whether emails are being sent, and why not.")
  void status(@Mixin OperatorCall call) {
    call.get("/provider", Notifications::print);
  }

  @Command(description = "Pause sending; emails stay queued indefinitely.")
  void pause(@Mixin OperatorCall call, @Mixin RequiredReason reason) {
    command(call, "pause", reason);
  }

  @Command(description = "End a pause or force and return to automatic control.")
  void resume(@Mixin OperatorCall call, @Mixin RequiredReason reason) {
    command(call, "resume", reason);
  }

  @Command(description = "Send despite the circuit breaker and the provider's Retry-After.")
  void force(@Mixin OperatorCall call, @Mixin RequiredReason reason) {
    command(call, "force", reason);
  }

  @Command(description = "List the waiting emails, oldest first.")
  void waiting(
      @Mixin OperatorCall call,
      @Option(
              names = "--limit",
              defaultValue = "100",
              paramLabel = "N",
              description = "Maximum number of emails to list.")
          int limit) {
    call.get(
        "/waiting-emails?limit=" + limit,
        response -> {
          long deadLetters = response.at("/pending/deadLetters").asLong(0);
          if (deadLetters > 0) {
            Terminal.info(
                "Waiting emails: %s. Of these, `kabar dead-letters list` shows the %s that Kabar has set aside for an automatic retry.",
                text(response, "pending/emails"), deadLetters);
          } else if (response.path("emails").isEmpty()) {
            Terminal.info("No emails are waiting.");
          }
          if (!response.path("emails").isEmpty()) {
            Table.print(response.path("emails"));
            Terminal.info("May have been sent: %s", text(response, "mayHaveBeenSent"));
            long queued = response.at("/pending/emails").asLong(0) - deadLetters;
            CutOff.of(response.path("emails"), queued, "waiting emails");
          }
        });
  }

  @Command(
      description =
          "Discard one waiting email, or those of a kind; Kabar stops trying to send them.")
  void discard(
      @Mixin OperatorCall call,
      @Parameters(
              arity = "0..1",
              paramLabel = "EVENT_ID",
              description = "Event id, as listed by 'notifications waiting'.")
          @Nullable UUID event,
      @Mixin WaitingSelection selection) {
    selection.requireValid(event != null);
    if (event == null) {
      selection.discard(call);
    } else {
      call.post(
          "/waiting-emails/" + event + "/discard",
          selection,
          _ -> Terminal.info("Discarded the email of event %s.", event));
    }
  }

  @Command(name = "test-alert", description = "Post a test message to the alert webhook.")
  void testAlert(@Mixin OperatorCall call) {
    call.post("/alerts/test", Map.of(), _ -> Terminal.info("The webhook accepted the message."));
  }

  private static void command(OperatorCall call, String command, RequiredReason reason) {
    call.post("/provider/" + command, reason, Notifications::print);
  }

  static void print(JsonNode provider) {
    Terminal.info("%s", state(provider));
    provider.path("failures").forEach(failure -> Terminal.info("%s", failure.asString()));
    if (provider.path("lastFailure").isString()
        && !state(provider).contains(text(provider, "lastFailure"))) {
      Terminal.info("Last failure: %s", text(provider, "lastFailure"));
    }
    if (provider.at("/fallback/lastFailure").isString()) {
      Terminal.info(
          "Last failure of the fallback provider: %s", text(provider, "fallback/lastFailure"));
    }
    long waiting = provider.at("/pending/emails").asLong(0);
    long age = provider.at("/pending/oldestMillis").asLong(0);
    if (waiting > 0) {
      Terminal.info("Waiting emails: %s; the oldest has waited %s s.", waiting, age / 1_000);
    }
    long refused = provider.path("refused").asLong(0);
    if (refused > 0) {
      Terminal.info(
          "%s being retried. See `./kabar emails --refused`.",
          refused == 1 ? "1 email was refused and is" : refused + " emails were refused and are");
    }
    JsonNode orders = provider.path("orders");
    if (!orders.isEmpty()) {
      Table.of(orders).print();
      CutOff.ifMore(provider, "moreOrders", "commands");
    }
  }

  /** Whether emails are sent, as a sentence. */
  public static String state(JsonNode provider) {
    if (provider.path("verifyingLedger").asBoolean(false)
        && !text(provider, "manual").equals("PAUSED")) {
      return "Sending is suspended until the ledger is verified"
          + (provider.path("failures").isEmpty() ? ", which requires Kafka." : ".");
    }
    boolean active = text(provider, "gate").equals("OPEN");
    String words =
        switch (text(provider, "manual")) {
          case "PAUSED" -> "Sending is paused by {manualBy}: {manualReason}";
          case "FORCED" ->
              active
                  ? "Sending is forced by {manualBy}: {manualReason}"
                  : "Sending is forced by {manualBy}, and is backing off after: {lastFailure}";
          default -> active ? active(provider) : whyTheyWait(provider);
        };
    return sentence(provider, words);
  }

  private static String active(JsonNode provider) {
    if (provider.path("orderServiceFailure").isString()) {
      return "The provider is available, but emails may wait for order-service. Doctor shows whether all of them do. The latest request failed: {orderServiceFailure}";
    }
    return provider.path("failures").isEmpty()
        ? "Sending is active."
        : "Sending is not suspended, but these failures persist:";
  }

  private static String whyTheyWait(JsonNode provider) {
    if (provider.path("givingUp").asBoolean(false)) {
      return "The provider has been unavailable since {since}, longer than notification.outage.dead-letter-after. Waiting emails become dead letters and are sent automatically when it recovers.";
    }
    String reason =
        switch (text(provider, "reason")) {
          case "REFUSED" -> "{refusal}. Sending resumes automatically once this is fixed.";
          case "THROTTLED" ->
              "the provider's %s; the next call is in %s s."
                  .formatted(
                      provider.path("quota").asBoolean(false)
                          ? "quota is spent"
                          : "rate quota is exceeded",
                      Math.round(provider.path("throttledMillis").asLong() / 1_000.0));
          default ->
              text(provider, "gate").equals("PROBE")
                  ? "probing the provider with one email."
                  : "the provider is unavailable.";
        };
    if (provider.at("/fallback/active").asBoolean(false)) {
      return "Emails go through {fallback/name}. Sending through {provider} is suspended since {since}: "
          + reason;
    }
    return "Sending is suspended since {since}: " + reason;
  }
}
