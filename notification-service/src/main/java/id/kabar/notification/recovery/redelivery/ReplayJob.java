package id.kabar.notification.recovery.redelivery;

import static java.util.stream.Collectors.joining;

import id.kabar.notification.deadletter.Refusal;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The progress of a paced replay.
 *
 * @param replayed dead letters that were claimed
 * @param waiting dead letters that were not claimed yet
 * @param waitsFor what blocks the job
 * @param today the replayed dead letters, counted by current state; erased ones as discarded
 * @param outcomes counts each dead letter once; omits an outcome that none has
 * @param summary the state and the outcomes for people, such as "done: 3 sent, 1 skipped"
 * @param refusals the first of the refused ones
 */
public record ReplayJob(
    long id,
    String kind,
    ReplayRequest request,
    String state,
    int letters,
    int replayed,
    int refused,
    int waiting,
    @Nullable String waitsFor,
    Instant createdAt,
    @Nullable Instant endedAt,
    @Nullable String endedBy,
    JsonNode today,
    Map<ReplayOutcome, Integer> outcomes,
    String summary,
    List<Refused> refusals) {

  /** A dead letter that was not replayed. */
  public record Refused(long id, Refusal reason, String explanation) {
    Refused(long id, Refusal reason) {
      this(id, reason, reason.explanation());
    }
  }

  /**
   * @param suspended whether sending is suspended
   */
  static ReplayJob of(ResultSet row, boolean suspended) throws SQLException {
    boolean running = row.getInt("in_inbox") > 0;
    int letters = row.getInt("letters");
    int refused = row.getInt("refused");
    int waiting = row.getInt("in_inbox") + row.getInt("cancelled");
    OffsetDateTime ended = row.getObject("ended_at", OffsetDateTime.class);
    String today = row.getString("today");
    String state = running ? "RUNNING" : row.getString("state");
    Map<ReplayOutcome, Integer> outcomes = outcomes(row);
    JsonMapper json = JsonMapper.shared();
    return new ReplayJob(
        row.getLong("id"),
        row.getString("kind"),
        new ReplayRequest(
            row.getString("requested_by"),
            row.getString("reason"),
            row.getString("filter"),
            row.getInt("per_second")),
        state,
        letters,
        letters - refused - waiting,
        refused,
        waiting,
        running && suspended ? "sending to the provider to resume" : null,
        row.getObject("created_at", OffsetDateTime.class).toInstant(),
        running || ended == null ? null : ended.toInstant(),
        row.getString("ended_by"),
        json.readTree(today == null ? "{}" : today),
        outcomes,
        summary(state, outcomes),
        json.readTree(row.getString("refusals"))
            .valueStream()
            .map(each -> new Refused(each.get(0).asLong(), Refusal.valueOf(each.get(1).asString())))
            .toList());
  }

  private static Map<ReplayOutcome, Integer> outcomes(ResultSet row) throws SQLException {
    Map<ReplayOutcome, Integer> counts = new EnumMap<>(ReplayOutcome.class);
    JsonMapper.shared()
        .readTree(row.getString("queued"))
        .forEachEntry((name, count) -> counts.put(ReplayOutcome.valueOf(name), count.asInt()));
    counts.put(ReplayOutcome.UNREADABLE, row.getInt("unreadable"));
    counts.put(ReplayOutcome.SKIPPED, row.getInt("refused"));
    counts.put(ReplayOutcome.LEFT_OPEN, row.getInt("cancelled"));
    // The others were reported failures, for which a job queues a new email instead.
    int others = row.getInt("letters") - counts.values().stream().mapToInt(each -> each).sum();
    counts.merge(ReplayOutcome.REPLACED, others, Integer::sum);
    counts.values().removeIf(count -> count <= 0);
    return counts;
  }

  private static String summary(String state, Map<ReplayOutcome, Integer> outcomes) {
    boolean sending = state.equals("DONE") && outcomes.containsKey(ReplayOutcome.BEING_SENT);
    String progress = sending ? "still sending" : state.toLowerCase(Locale.ROOT);
    return outcomes.entrySet().stream()
        .map(each -> each.getKey().describe(each.getValue()))
        .collect(joining(", ", progress + ": ", ""));
  }
}
