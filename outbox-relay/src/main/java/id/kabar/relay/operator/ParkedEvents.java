package id.kabar.relay.operator;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Events that wait for an operator. An action and its audit line are one transaction, which waits
 * for a batch that has locked the event's bucket.
 */
@Component
class ParkedEvents {

  /**
   * A parked event as an operator sees it; its payload stays in the outbox.
   *
   * @param position where the list goes on
   */
  record Parked(
      UUID id,
      long position,
      String aggregateType,
      String aggregateId,
      String eventType,
      Instant createdAt,
      int attempts,
      Instant parkedAt,
      String error) {}

  /** What an operator may do with parked events. */
  enum Action {
    /** Sent again from the first attempt. */
    RETRY(OperatorSql.RETRY_PARKED),
    /** Never sent; its aggregate goes on without it. */
    DISCARD(OperatorSql.DISCARD_PARKED);

    private final String sql;

    Action(String sql) {
      this.sql = sql;
    }
  }

  private final JdbcClient jdbc;
  private final AuditLog audit;

  ParkedEvents(JdbcClient jdbc, AuditLog audit) {
    this.jdbc = jdbc;
    this.audit = audit;
  }

  /** In the order of their positions, after the given one. */
  List<Parked> list(Criteria which, long after, int limit) {
    return jdbc.sql(OperatorSql.PARKED)
        .params(which.parameters())
        .param("after", after)
        .param("limit", limit)
        .query(Parked.class)
        .list();
  }

  /** How many are selected. */
  int count(Criteria which) {
    return jdbc.sql(OperatorSql.COUNT_PARKED)
        .params(which.parameters())
        .query(Integer.class)
        .single();
  }

  /** Returns how many it was done to. */
  @Transactional
  int act(Action action, Criteria which, String operator, @Nullable String reason) {
    jdbc.sql(OperatorSql.SERIALIZE_OPERATORS).query().singleRow();
    int count = jdbc.sql(action.sql).params(which.parameters()).update();
    String name = action.name().toLowerCase(Locale.ROOT);
    audit.add(operator, name, which.toString(), count, reason);
    jdbc.sql(OperatorSql.NOTIFY).update();
    return count;
  }
}
