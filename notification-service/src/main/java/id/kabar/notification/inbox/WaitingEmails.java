package id.kabar.notification.inbox;

import id.kabar.notification.event.EventTypes;
import id.kabar.notification.event.Recipient;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.addresses.StoredAddress;
import id.kabar.support.database.SqlFile;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.SimplePropertyRowMapper;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Lists and discards emails in the inbox on behalf of operators. */
@Component
public class WaitingEmails {

  private static final String LIST = SqlFile.read(WaitingEmails.class, "list-waiting.sql");
  private static final String MATCH = SqlFile.read(WaitingEmails.class, "match-waiting.sql");
  private static final String WITHDRAW = SqlFile.read(WaitingEmails.class, "withdraw.sql");
  private static final String DISCARD = SqlFile.read(WaitingEmails.class, "discard-withdrawn.sql");
  private static final String COUNT_IN_DOUBT =
      "select count(*) from inbox join processed_event using (event_id) where unknown_since is not null";

  /**
   * The waiting emails that a filter selects.
   *
   * @param first the event ids of the oldest
   * @param withoutAddress emails that were not compared with the address, because their event has
   *     none
   */
  public record Matches(
      long count,
      @Nullable Instant oldest,
      @Nullable Instant newest,
      List<UUID> first,
      long withoutAddress) {}

  private final QueueStatements statements;
  private final TransactionTemplate transaction;
  private final String lifetime;

  WaitingEmails(
      QueueStatements statements, TransactionTemplate transaction, EmailProviders providers) {
    this.statements = statements;
    this.transaction = transaction;
    this.lifetime = providers.claimLifetime().toString();
  }

  /** Returns the oldest first. */
  public List<WaitingEmail> list(int limit) {
    return statements.query(
        LIST,
        Map.of("limit", limit, "lifetime", lifetime),
        new SimplePropertyRowMapper<>(WaitingEmail.class));
  }

  /** Counts those that a provider may have accepted. Reads the whole table once. */
  public long countMayHaveBeenSent() {
    return statements.query(COUNT_IN_DOUBT, Map.of(), (row, _) -> row.getLong(1)).getFirst();
  }

  /**
   * Finds the emails of these types that were queued at or after one time and before another. An
   * address narrows them to those whose event has it.
   */
  public Matches matching(
      List<String> types,
      @Nullable StoredAddress to,
      @Nullable Instant since,
      @Nullable Instant until,
      int limit) {
    Map<String, @Nullable Object> parameters = new HashMap<>();
    parameters.put("types", types.toArray(String[]::new));
    parameters.put("receipt", EventTypes.RECEIPT);
    parameters.put("since", since == null ? null : since.atOffset(ZoneOffset.UTC));
    parameters.put("until", until == null ? null : until.atOffset(ZoneOffset.UTC));
    parameters.put("to", to == null ? null : to.exactPattern());
    parameters.put("withheld", Recipient.WITHHELD);
    parameters.put("limit", limit);
    return statements
        .query(
            MATCH,
            parameters,
            (row, _) ->
                row.getLong("count") == 0
                    ? new Matches(0, null, null, List.of(), row.getLong("without_address"))
                    : new Matches(
                        row.getLong("count"),
                        row.getTimestamp("oldest").toInstant(),
                        row.getTimestamp("newest").toInstant(),
                        List.of((UUID[]) row.getArray("first").getArray()),
                        row.getLong("without_address")))
        .getFirst();
  }

  /** Removes an email from the inbox permanently, and audits that. */
  public DiscardOutcome discard(UUID eventId, String operator, String reason) {
    Map<String, Object> parameters =
        Map.of("event", eventId, "operator", operator, "reason", reason, "lifetime", lifetime);
    try {
      return transaction.execute(_ -> tryDiscard(parameters));
    } catch (PessimisticLockingFailureException deadlock) {
      // A result being recorded locks the same two rows in the opposite order, and has now won.
      return transaction.execute(_ -> tryDiscard(parameters));
    }
  }

  private DiscardOutcome tryDiscard(Map<String, Object> parameters) {
    List<Boolean> withdrawn = statements.query(WITHDRAW, parameters, (row, _) -> row.getBoolean(1));
    if (withdrawn.isEmpty()) {
      return DiscardOutcome.NOT_WAITING;
    }
    if (!withdrawn.getFirst()) {
      return DiscardOutcome.IN_FLIGHT;
    }
    statements.update(DISCARD, parameters);
    return DiscardOutcome.DISCARDED;
  }
}
