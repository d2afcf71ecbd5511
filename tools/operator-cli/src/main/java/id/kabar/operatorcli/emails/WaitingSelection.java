package id.kabar.operatorcli.emails;

import static id.kabar.operatorcli.output.Table.text;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.operatorcli.output.Terminal;
import id.kabar.operatorcli.request.OperatorCall;
import id.kabar.operatorcli.request.PointInTime;
import id.kabar.serviceclient.ServiceClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The waiting emails that an operator discards by kind, address and time. */
final class WaitingSelection extends OperatorCall.Request {

  private static final String PATH = "/waiting-emails/discard";

  /** Each request reads all emails of its period, so a period with more than this is halved. */
  private static final int MAX_REREAD = 10_000;

  @Option(names = "--kind", description = "Discard the emails of this kind, such as low-stock.")
  @Nullable String kind;

  @Option(
      names = "--to",
      paramLabel = "ADDRESS",
      description = "Only the emails to this whole address.")
  @Nullable String to;

  @Option(
      names = "--since",
      description = "Queued at or after this time: " + PointInTime.EXAMPLES + ".")
  @Nullable Instant since;

  @Option(names = "--until", description = "Queued before this time.")
  @Nullable Instant until;

  @Option(names = "--dry-run", description = "Count the emails and change nothing.")
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  boolean dryRun;

  @Option(
      names = "--reason",
      description = "Reason for the audit log; required except for a dry run.")
  @Nullable String reason;

  void requireValid(boolean byEventId) {
    if (byEventId
        ? kind != null || to != null || since != null || until != null || dryRun
        : kind == null) {
      throw new IllegalArgumentException(
          "Specify either an event id or --kind. --to, --since, --until and --dry-run require --kind.");
    }
    if (reason == null && !dryRun) {
      throw new IllegalArgumentException("Discarding emails requires --reason.");
    }
  }

  void discard(OperatorCall call) {
    call.execute(PATH, this::inBatches, this::print);
  }

  /** Emails that arrive after the first request stay queued. */
  private JsonNode inBatches(ServiceClient service) {
    ObjectNode total = (ObjectNode) service.post(PATH, this);
    long remaining = dryRun ? 0 : count(total, "remaining");
    if (remaining == 0 || count(total, "inFlight") + remaining >= count(total, "matched")) {
      return total;
    }
    total.put("inFlight", 0).put("remaining", 0);
    Instant end = afterNewest(total);
    if (remaining > MAX_REREAD && !total.required("oldest").equals(total.required("newest"))) {
      Instant oldest = Instant.parse(total.required("oldest").asString());
      Instant middle = oldest.plus(oldest.until(end).dividedBy(2)).truncatedTo(ChronoUnit.MICROS);
      addBatchesUntil(middle, service, total);
      since = middle;
    }
    addBatchesUntil(end, service, total);
    return total;
  }

  private void addBatchesUntil(Instant end, ServiceClient service, ObjectNode total) {
    until = end;
    JsonNode more = inBatches(service);
    for (String field : List.of("discarded", "inFlight", "remaining")) {
      total.put(field, count(total, field) + count(more, field));
    }
    total.put("pendingDeadLetters", count(more, "pendingDeadLetters"));
  }

  private void print(JsonNode result) {
    long matched = count(result, "matched");
    if (matched == 0) {
      Terminal.info(
          "No waiting email matches. 'notifications waiting' lists their kinds and times.");
    } else if (dryRun) {
      Terminal.info(
          "Would discard %s, queued from %s to %s.",
          matched, text(result, "oldest"), text(result, "newest"));
      Terminal.info("To exclude later emails, use --until %s", afterNewest(result));
    } else {
      Terminal.info("Discarded %s of %s.", count(result, "discarded"), matched);
      long inFlight = count(result, "inFlight");
      if (inFlight > 0) {
        Terminal.caution(
            "Being sent: %s. Run 'notifications pause', and repeat this command.", inFlight);
      }
      long remaining = count(result, "remaining");
      if (remaining > 0) {
        Terminal.caution("Not examined: %s. Repeat this command.", remaining);
      }
      long gone = matched - count(result, "discarded") - inFlight - remaining;
      if (gone > 0) {
        Terminal.caution("No longer waiting: %s. They may have been sent.", gone);
      }
    }
    if (to != null && count(result, "withoutAddress") > 0) {
      Terminal.caution(
          "Emails that stay queued, because their events have no address to compare: %s. Discard those by event id.",
          count(result, "withoutAddress"));
    }
    long deadLetters = count(result, "pendingDeadLetters");
    if (deadLetters > 0) {
      Terminal.caution(
          "Dead letters of any kind that remain and will be sent automatically: %s. Keep sending paused, find the unwanted ones with `./kabar dead-letters list --state OPEN`, and discard those by id.",
          deadLetters);
    }
  }

  private static Instant afterNewest(JsonNode result) {
    return Instant.parse(result.required("newest").asString()).plus(1, ChronoUnit.MICROS);
  }

  private static long count(JsonNode result, String field) {
    return result.required(field).asLong();
  }
}
