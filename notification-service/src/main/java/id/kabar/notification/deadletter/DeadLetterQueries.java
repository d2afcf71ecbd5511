package id.kabar.notification.deadletter;

import id.kabar.notification.event.KnownKinds;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Reads dead letters, their attempts and their audit trail. */
@Component
public class DeadLetterQueries {

  private static final String NEWEST = SqlFile.read(DeadLetterQueries.class, "newest-matching.sql");
  private static final String OLDEST = SqlFile.read(DeadLetterQueries.class, "oldest-matching.sql");
  private static final String COUNT = SqlFile.read(DeadLetterQueries.class, "count-matching.sql");
  private static final String NEEDING_PERSON =
      SqlFile.read(DeadLetterQueries.class, "count-needing-person.sql");
  private static final String POSSIBLY_ARRIVED =
      SqlFile.read(DeadLetterQueries.class, "count-possibly-arrived.sql");
  private static final String FIND = SqlFile.read(DeadLetterQueries.class, "find.sql");
  private static final String OF_ORDER = SqlFile.read(DeadLetterQueries.class, "of-order.sql");
  private static final String DUE_FOR_REDRIVE =
      SqlFile.read(DeadLetterQueries.class, "due-for-redrive.sql");
  private static final String AWAITING_TEMPLATES =
      SqlFile.read(DeadLetterQueries.class, "awaiting-templates.sql");
  private static final String REDRIVING =
      SqlFile.read(DeadLetterQueries.class, "redriving-automatically.sql");
  private static final String ATTEMPTS = SqlFile.read(DeadLetterQueries.class, "attempts.sql");
  private static final String ACTIONS = SqlFile.read(DeadLetterQueries.class, "actions.sql");

  public static final int MAX_ACTIONS = 200;

  private static final String EXPIRED =
      "select count(*) from dead_letter where expired_at between now() - interval '1 hour' and now()";
  private static final String CONTENT = "select payload, headers from dead_letter where id = :id";

  private static final String COPY_OF =
      "select copy_of from processed_event where event_id = ? and copy_of is not null";
  private static final String CAUSES =
      "select cause, state, count(*) from dead_letter group by cause, state order by cause, state";

  private final JdbcClient jdbc;
  private final QueueStatements statements;
  private final KnownKinds kinds;
  private final Map<String, Object> rules;

  DeadLetterQueries(
      JdbcClient jdbc, QueueStatements statements, DeadLetterRules rules, KnownKinds kinds) {
    this.jdbc = jdbc;
    this.statements = statements;
    this.kinds = kinds;
    this.rules = rules.parameters();
  }

  /** Returns the dead letters of an order and of the given events, the oldest first. */
  public List<DeadLetter> ofOrder(@Nullable UUID order, UUID[] events) {
    return jdbc.sql(OF_ORDER)
        .params(rules)
        .param("order", order)
        .param("events", events)
        .query(DeadLetter.class)
        .list();
  }

  /** Returns the newest first. */
  public List<DeadLetter> list(DeadLetterFilter filter, @Nullable Long before, int limit) {
    return jdbc.sql(NEWEST)
        .params(rules)
        .params(filter.parameters(kinds))
        .param("before", before)
        .param("limit", limit)
        .query(DeadLetter.class)
        .list();
  }

  /** Returns unresolved dead letters, the oldest failure first. */
  public List<DeadLetter> unresolved(DeadLetterFilter filter, int limit) {
    return jdbc.sql(OLDEST)
        .params(rules)
        .params(filter.unresolved().parameters(kinds))
        .param("limit", limit)
        .query(DeadLetter.class)
        .list();
  }

  /** Returns the time of the database, whose clock dates the failures. */
  public Instant now() {
    return jdbc.sql("select now()").query(OffsetDateTime.class).single().toInstant();
  }

  /** Counts the unresolved dead letters that match. */
  public long countUnresolved(DeadLetterFilter filter) {
    return jdbc.sql(COUNT).params(filter.unresolved().parameters(kinds)).query(Long.class).single();
  }

  /** Counts the emails and unreadable records on which a person must act. */
  public long countNeedingPerson() {
    return statements.query(NEEDING_PERSON, rules, (row, _) -> row.getLong(1)).getFirst();
  }

  /** Whether it is open and the provider may have accepted its email, whatever its cause is. */
  public boolean mayHaveArrived(DeadLetter deadLetter) {
    return countPossiblyArrived(deadLetter.id(), deadLetter.id()) > 0;
  }

  long countPossiblyArrived() {
    return countPossiblyArrived(0, Long.MAX_VALUE);
  }

  private long countPossiblyArrived(long firstId, long lastId) {
    return jdbc.sql(POSSIBLY_ARRIVED)
        .param("first", firstId)
        .param("last", lastId)
        .query(Long.class)
        .single();
  }

  public long countExpiredInLastHour() {
    return statements.query(EXPIRED, Map.of(), (row, _) -> row.getLong(1)).getFirst();
  }

  public Optional<DeadLetter> find(long id) {
    return jdbc.sql(FIND).params(rules).param("id", id).query(DeadLetter.class).optional();
  }

  /** Returns the dead letters of an outage whose automatic retry is due. */
  public List<Long> dueForRedrive(int limit, boolean probe) {
    return jdbc.sql(DUE_FOR_REDRIVE)
        .params(rules)
        .param("probe", probe)
        .param("limit", limit)
        .query(Long.class)
        .list();
  }

  /** One failure of a dead letter that waits for templates or for its brand. */
  public record AwaitingTemplates(long id, String type, Instant lastFailedAt) {}

  /** Returns those whose pause has ended, including any that must not be retried. */
  public List<AwaitingTemplates> awaitingTemplates() {
    return jdbc.sql(AWAITING_TEMPLATES).query(AwaitingTemplates.class).list();
  }

  /** Returns those of the dead letters that may be retried automatically, the oldest first. */
  public List<Long> redrivingAutomatically(Long[] ids, int limit) {
    return jdbc.sql(REDRIVING)
        .params(rules)
        .param("ids", ids)
        .param("limit", limit)
        .query(Long.class)
        .list();
  }

  public DeadLetterContent content(long id) {
    return jdbc.sql(CONTENT).param("id", id).query(DeadLetterContent.class).single();
  }

  /** Returns the original if this email is a shop's copy. */
  public Optional<UUID> copyOf(UUID email) {
    return jdbc.sql(COPY_OF).param(email).query(UUID.class).optional();
  }

  /** Counts dead letters by cause and state. */
  public Map<Cause, Map<DeadLetter.State, Long>> causes() {
    Map<Cause, Map<DeadLetter.State, Long>> counts = new LinkedHashMap<>();
    jdbc.sql(CAUSES)
        .query(
            row -> {
              counts
                  .computeIfAbsent(
                      Cause.valueOf(row.getString("cause")), c -> new LinkedHashMap<>())
                  .put(DeadLetter.State.valueOf(row.getString("state")), row.getLong("count"));
            });
    return counts;
  }

  /** Returns the failed attempts a dead letter is about, the oldest first. */
  public List<DeadLetter.Attempt> attempts(long id) {
    return jdbc.sql(ATTEMPTS).param("id", id).query(DeadLetter.Attempt.class).list();
  }

  /** Returns the latest {@link #MAX_ACTIONS} audit entries, the oldest first. */
  public List<DeadLetter.Action> actions(long id) {
    return jdbc.sql(ACTIONS)
        .param("id", id)
        .param("limit", MAX_ACTIONS)
        .query(DeadLetter.Action.class)
        .list();
  }
}
