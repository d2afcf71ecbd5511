package id.kabar.localstack.command;

import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "outbox",
    description = "What waits in the outbox, and what an operator can do with it.")
final class Outbox {

  /** Which events are meant. */
  static class Events extends OperatorCall.Request {
    @Option(names = "--id", description = "This event.")
    @Nullable UUID id;

    @Option(names = "--type", description = "Events of this type.")
    @Nullable String eventType;

    @Option(names = "--aggregate", description = "Events of this order.")
    @Nullable String aggregateId;
  }

  /** Which parked events are meant. */
  static class Parked extends Events {
    @Option(names = "--error", description = "With this in their reason.")
    @Nullable String error;
  }

  /** What is done to parked events. */
  static class Retry extends Parked {
    @Option(names = "--all", description = "Every parked event.")
    boolean all;

    @Option(names = "--dry-run", description = "Only count them.")
    boolean dryRun;
  }

  static final class Discard extends Retry {
    @Option(names = "--reason", description = "For the audit line.")
    @Nullable String reason;
  }

  /** Which published events are sent again. */
  static final class Replay extends Events {
    @Option(names = "--from", description = "Published since then: " + PointInTime.EXAMPLES + ".")
    @Nullable Instant publishedFrom;

    @Option(names = "--before", description = "Published before then.")
    @Nullable Instant publishedBefore;

    @Option(names = "--first-id", description = "The first id of a range.")
    @Nullable UUID firstId;

    @Option(names = "--last-id", description = "The last id of a range.")
    @Nullable UUID lastId;

    @Option(names = "--all", description = "Everything the archive can send again.")
    boolean all;

    @Option(names = "--per-second", description = "Events a second (100).")
    @Nullable Integer perSecond;

    @Option(names = "--dry-run", description = "Only count them.")
    boolean dryRun;

    @Option(names = "--reason", description = "For the audit line.")
    @Nullable String reason;
  }

  @Command(
      description = "How much waits, for how long, in which buckets; who relays; whether paused.")
  void status(@Mixin OperatorCall call) {
    call.get("/outbox");
  }

  @Command(description = "Events that wait for an operator, with their reasons.")
  void parked(@Mixin OperatorCall call, @Mixin Parked parked) {
    call.get("/outbox/parked" + parked.query());
  }

  @Command(description = "Sends parked events again, from their first attempt.")
  void retry(@Mixin OperatorCall call, @Mixin Retry order) {
    call.post("/outbox/parked/retry", order);
  }

  @Command(description = "Never sends parked events; their orders' later events go on.")
  void discard(@Mixin OperatorCall call, @Mixin Discard order) {
    call.post("/outbox/parked/discard", order);
  }

  @Command(
      description = {
        "Sends published events again from the archive, under their own ids.",
        "Whoever removes repeats by event id, as notification-service does, sees nothing new."
      })
  void replay(@Mixin OperatorCall call, @Mixin Replay order) {
    call.post("/outbox/replays", order);
  }

  @Command(description = "The latest replays, and how far they are.")
  void replays(@Mixin OperatorCall call) {
    call.get("/outbox/replays");
  }

  @Command(description = "Ends a replay; what it has not sent yet stays unsent.")
  void cancel(
      @Mixin OperatorCall call,
      @Parameters(paramLabel = "REPLAY", description = "Its number, see `replays`.") long replay) {
    call.post("/outbox/replays/%s/cancel".formatted(replay), Map.of());
  }

  @Command(
      description = "Stops all relays, also over their restarts; returns when nothing is sent.")
  void pause(@Mixin OperatorCall call, @Mixin Notifications.Reason reason) {
    call.post("/outbox/pause", reason);
  }

  @Command(description = "Lets them go on.")
  void resume(@Mixin OperatorCall call) {
    call.post("/outbox/resume", Map.of());
  }
}
