package id.kabar.notification.deadletter;

import id.kabar.notification.store.ReplayRequest;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Letters that are sent again, each at its time, as operators see it.
 *
 * @param replayed letters whose time has come
 * @param waiting letters it has not come to
 * @param waitsFor what keeps it from going on
 * @param today what became of the replayed ones, by their state of now
 * @param refusals the first of the refused ones
 */
record ReplayJob(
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
    List<Refused> refusals) {

  /** A letter that is left where it is. */
  record Refused(long id, Refusal reason, String explanation) {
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
    JsonMapper json = JsonMapper.shared();
    return new ReplayJob(
        row.getLong("id"),
        row.getString("kind"),
        new ReplayRequest(
            row.getString("requested_by"),
            row.getString("reason"),
            row.getString("filter"),
            row.getInt("per_second")),
        running ? "RUNNING" : row.getString("state"),
        letters,
        letters - refused - waiting,
        refused,
        waiting,
        running && suspended ? "sending to the provider to resume" : null,
        row.getObject("created_at", OffsetDateTime.class).toInstant(),
        running || ended == null ? null : ended.toInstant(),
        row.getString("ended_by"),
        json.readTree(today == null ? "{}" : today),
        json.readTree(row.getString("refusals"))
            .valueStream()
            .map(each -> new Refused(each.get(0).asLong(), Refusal.valueOf(each.get(1).asString())))
            .toList());
  }
}
