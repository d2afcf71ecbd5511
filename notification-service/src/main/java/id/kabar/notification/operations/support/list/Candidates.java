package id.kabar.notification.operations.support.list;

import id.kabar.notification.deadletter.DeadLetterRules;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.stereotype.Component;

/** Narrows the stored emails to those that can match a filter, by reading indexes in order. */
@Component
class Candidates {

  /** The ledger rows that one request reads to tell sent emails from delivered ones. */
  static final int MAX_EXAMINED = 5000;

  private static final String TYPES = SqlFile.read(Candidates.class, "types.sql");
  private static final String HORIZON = SqlFile.read(Candidates.class, "horizon.sql");
  private static final String CANDIDATES = SqlFile.read(Candidates.class, "candidates.sql");

  private static final String REFUSED = SqlFile.read(Candidates.class, "refused-candidates.sql");
  private static final String LATEST = SqlFile.read(Candidates.class, "latest-emails.sql");
  private static final String OF_ORDERS = SqlFile.read(Candidates.class, "emails-of-orders.sql");
  private static final String COUNT_DAY = SqlFile.read(Candidates.class, "count-day.sql");
  private static final String UNREADABLE =
      "select from dead_letter where email_received_at is null and state = 'OPEN' limit 1";

  /**
   * An email at its place in the list.
   *
   * @param type null if only a dead letter is left of it
   * @param expectedState set if this service has not received its event
   */
  record Candidate(
      UUID eventId,
      UUID orderId,
      @Nullable String type,
      Instant at,
      @Nullable EmailState expectedState,
      boolean orderHasUnreadable) {

    Position position() {
      return new Position(at, eventId);
    }
  }

  private final QueueStatements statements;
  private final NotificationSettings settings;
  private final DeadLetterRules rules;

  Candidates(QueueStatements statements, NotificationSettings settings, DeadLetterRules rules) {
    this.statements = statements;
    this.settings = settings;
    this.rules = rules;
  }

  List<String> storedTypes() {
    return statements.query(TYPES, Map.of(), (row, _) -> row.getString("type"));
  }

  /** Such a record has no event id, and so no place in the list. */
  boolean hasUnreadableRecords() {
    return !statements.query(UNREADABLE, Map.of(), (_, _) -> true).isEmpty();
  }

  /**
   * How far back a request looks; empty if it has no such limit. No index tells whether an email
   * has a delivery report, because that would rewrite its ledger row for every delivery.
   */
  Optional<Instant> horizon(EmailFilter filter, List<String> types, Position after) {
    if (filter.refused()
        || (filter.nextActor() != null && filter.nextActor() != NextActor.NOBODY)
        || (filter.state() != EmailState.SENT && filter.state() != EmailState.DELIVERED)) {
      return Optional.empty();
    }
    Map<String, Object> parameters = parameters(filter, types, after, filter.since());
    parameters.put("rows", MAX_EXAMINED);
    return statements
        .query(HORIZON, parameters, (row, _) -> row.getTimestamp("at").toInstant())
        .stream()
        .findFirst();
  }

  List<Candidate> next(
      EmailFilter filter, List<String> types, Position after, Instant since, int limit) {
    Map<String, Object> parameters = parameters(filter, types, after, since);
    parameters.put("limit", limit);
    parameters.putAll(rules.parameters());
    return statements.query(
        filter.refused() ? REFUSED : CANDIDATES,
        parameters,
        new DataClassRowMapper<>(Candidate.class));
  }

  List<Candidate> latestOf(List<Found> emails) {
    return statements.query(
        LATEST,
        Map.of(
            "events", emails.stream().map(Found::eventId).toArray(UUID[]::new),
            "orders", emails.stream().map(Found::aggregateId).toArray(UUID[]::new),
            "times", emails.stream().map(each -> each.at().toString()).toArray(String[]::new),
            "type", EventTypes.REQUESTED,
            "retention", settings.ledger().retention().toString()),
        new DataClassRowMapper<>(Candidate.class));
  }

  List<Candidate> ofOrders(List<UUID> orders) {
    return statements.query(
        OF_ORDERS,
        Map.of("orders", orders.toArray(UUID[]::new)),
        new DataClassRowMapper<>(Candidate.class));
  }

  Day count(OffsetDateTime since, OffsetDateTime until, List<String> types) {
    Map<String, Object> parameters = new HashMap<>(rules.parameters());
    parameters.putAll(
        Map.of("since", since, "until", until, "types", types.toArray(String[]::new)));
    RowMapper<Day> day =
        (row, _) ->
            new Day(since.toLocalDate(), since, until, row.getLong("sent"), row.getLong("failed"));
    return statements.query(COUNT_DAY, parameters, day).getFirst();
  }

  private Map<String, Object> parameters(
      EmailFilter filter, List<String> types, Position after, Instant since) {
    return new HashMap<>(
        Map.of(
            "state", filter.state() == null ? "ANY" : filter.state().name(),
            "actor", filter.nextActor() == null ? "ANY" : filter.nextActor().name(),
            "anyKind", filter.kind() == null,
            "types", types.toArray(String[]::new),
            "since", since.atOffset(ZoneOffset.UTC),
            "before", after.at().atOffset(ZoneOffset.UTC),
            "beforeId", after.id(),
            "retention", settings.ledger().retention().toString()));
  }
}
