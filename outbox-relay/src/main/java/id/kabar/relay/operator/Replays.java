package id.kabar.relay.operator;

import id.kabar.support.addresses.Reasons;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Sends published events again, from the archive. They go through the outbox under their own ids,
 * in the order they first had: a consumer that deduplicates by event id ignores them, and one that
 * lost them gets them back. The database's functions do the copying, so that the relay's role can
 * replay published events but cannot insert new ones.
 */
@Component
class Replays {

  static final int MAX_LISTED = 100;

  /**
   * A replay, running or finished.
   *
   * @param sent events put back into the outbox so far
   */
  record Replay(
      long id,
      String operator,
      String reason,
      String selected,
      int events,
      int sent,
      int perSecond,
      Instant startedAt,
      @Nullable Instant finishedAt,
      boolean cancelled) {

    Replay {
      reason = Reasons.masked(reason);
    }
  }

  private final JdbcClient jdbc;
  private final AuditLog audit;
  private final ReplaySettings settings;

  Replays(JdbcClient jdbc, AuditLog audit, ReplaySettings settings) {
    this.jdbc = jdbc;
    this.audit = audit;
    this.settings = settings;
  }

  /** By the database's clock, which records when an event was published. */
  Instant now() {
    return jdbc.sql("select clock_timestamp()")
        .query((row, n) -> row.getObject(1, OffsetDateTime.class).toInstant())
        .single();
  }

  /** How many would be sent. Counts no further than one above {@code relay.replay.max-events}. */
  int count(Criteria which) {
    return jdbc.sql(OperatorSql.COUNT_REPLAYABLE)
        .params(which.parameters())
        .param("most", settings.maxEvents() + 1)
        .query(Integer.class)
        .single();
  }

  /** Empty when there are too many. */
  @Transactional
  Optional<Replay> start(Criteria which, int perSecond, String operator, String reason) {
    Optional<Replay> started =
        jdbc.sql(OperatorSql.START_REPLAY)
            .params(which.parameters())
            .param("operator", operator)
            .param("reason", reason)
            .param("selected", which.toString())
            .param("perSecond", perSecond)
            .param("most", settings.maxEvents())
            .query((row, n) -> row.getObject(1, Long.class))
            .optional()
            .flatMap(this::find);
    started.ifPresent(
        replay ->
            audit.add(
                operator,
                "replay",
                "replay " + replay.id() + ": " + replay.selected(),
                replay.events(),
                reason));
    return started;
  }

  /**
   * How many events it will not send any more; empty when it is over or there is no such replay.
   */
  @Transactional
  Optional<Integer> cancel(long id, String operator) {
    Optional<Integer> unsent =
        jdbc.sql("select outbox_replay_cancel(?)")
            .param(id)
            .query((row, n) -> row.getObject(1, Integer.class))
            .optional();
    unsent.ifPresent(events -> audit.add(operator, "cancel-replay", "replay " + id, events, null));
    return unsent;
  }

  /** The latest first. */
  List<Replay> list() {
    return jdbc.sql(OperatorSql.REPLAYS)
        .param("id", null)
        .param("limit", MAX_LISTED)
        .query(Replay.class)
        .list();
  }

  Optional<Replay> find(long id) {
    return jdbc.sql(OperatorSql.REPLAYS)
        .param("id", id)
        .param("limit", 1)
        .query(Replay.class)
        .optional();
  }
}
