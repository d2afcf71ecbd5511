package id.kabar.notification.ledger;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.store.QueueStatements;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Advances a checkpoint as emails are sent, and records the result of its verification. A database
 * whose checkpoint is behind one that was seen earlier has lost records of sent emails.
 */
@Component
public class LedgerCheckpoints {

  /** Does nothing on a ledger that went back, which would otherwise overtake the evidence. */
  private static final String ADVANCE =
      """
      update ledger_checkpoint
      set position = greatest(position + 1, (extract(epoch from now()) * 1000000)::bigint), provider = :inUse
      where server = ledger_server() and position >= :seen
      returning position
      """;

  /** One statement, so that the mark and the checkpoint are lost together or not at all. */
  private static final String MARK_MAY_BE_SENT =
      "with advanced as ("
          + ADVANCE
          + """
      )
      update processed_event
      set unsent_claim = null,
          unknown_since = coalesce(unknown_since, now()),
          unknown_provider = case when unknown_since is null then :provider else unknown_provider end
      where event_id = :event and owner = :claim and claim_expires_at > now()
        and (exists (select from advanced) or (select server is null from ledger_checkpoint))
      returning (select position from advanced) as position
      """;

  private static final String READ =
      "select position, ledger_server() as server, coalesce(server, '') as verified from ledger_checkpoint";

  private static final String STATE =
      """
      select case when server is null then 'RECONCILIATION_OFF'
                  when server = ledger_server() and position >= :seen then 'VERIFIED'
                  else 'UNVERIFIED'
             end
      from ledger_checkpoint
      """;

  private static final String CONFIRM =
      """
      update ledger_checkpoint
      set server = :server,
          restarted_at = greatest(restarted_at, case when :mayHaveLost then now() + cast(:skew as interval) end),
          doubt_provider = case
              when provider <> :inUse then 'unknown'
              -- events of an earlier loss can still arrive
              when doubt_provider <> :inUse and lost_until > now() - cast(:keyWindow as interval) then 'unknown'
              else :inUse
          end
      where position = :position and coalesce(server, '') = :verified and ledger_server() = :server
      """;

  /** A reliable copy is also the time of the last send: later events cannot have been sent. */
  private static final String REWIND =
      """
      update ledger_checkpoint
      set position = greatest(position, :copy),
          rewound_at = now(),
          lost_until = greatest(lost_until,
            least(now(), case when :reliable then to_timestamp(:copy / 1000000.0) end) + cast(:skew as interval))
      """;

  private final QueueStatements statements;
  private final TransactionTemplate transaction;
  private final PossiblySentEmails possiblySent;
  private final String providerInUse;
  private final Duration keyWindow;
  private final AtomicLong highestSeen = new AtomicLong();
  private final AtomicLong pendingClaims = new AtomicLong();
  private volatile boolean awaitingCopy;

  LedgerCheckpoints(
      QueueStatements statements,
      TransactionTemplate transaction,
      PossiblySentEmails possiblySent,
      EmailProviders providers) {
    this.statements = statements;
    this.transaction = transaction;
    this.possiblySent = possiblySent;
    this.providerInUse =
        providers.fallback().isPresent() ? "unknown" : providers.primary().identity();
    this.keyWindow = providers.primary().keyWindow();
  }

  /** Suspends this instance's claims until it has compared the checkpoint with its copy. */
  public void enable() {
    awaitingCopy = true;
    statements.update("update ledger_checkpoint set server = '' where server is null", Map.of());
  }

  public void disable() {
    statements.update(
        "update ledger_checkpoint set server = null where server is not null", Map.of());
  }

  /** The highest committed position that this instance has seen; zero if none. */
  public long highestSeen() {
    return highestSeen.get();
  }

  /** From now on this instance claims only from a ledger that has reached this position. */
  public void noteCopy(long position) {
    highestSeen.accumulateAndGet(position, Math::max);
    awaitingCopy = false;
  }

  /**
   * The position that the ledger must have reached for a claim. The server's identity is not
   * enough: the service may return to a database that it had left for a copy.
   */
  public long requiredPosition() {
    return awaitingCopy ? Long.MAX_VALUE : highestSeen();
  }

  public LedgerState state() {
    return statements
        .query(
            STATE,
            Map.of("seen", requiredPosition()),
            (row, _) -> LedgerState.valueOf(row.getString(1)))
        .getFirst();
  }

  public Checkpoint read() {
    Checkpoint stored =
        statements
            .query(
                READ,
                Map.of(),
                (row, _) ->
                    new Checkpoint(
                        row.getLong("position"),
                        row.getString("server"),
                        row.getString("verified")))
            .getFirst();
    if (stored.isVerified()) {
      highestSeen.accumulateAndGet(stored.position(), Math::max);
    }
    return stored;
  }

  public boolean markMayBeSent(UUID event, String claim, String provider) {
    return advance(
        MARK_MAY_BE_SENT,
        Map.of(
            "event",
            event,
            "claim",
            claim,
            "provider",
            provider,
            "inUse",
            providerInUse,
            "seen",
            highestSeen()));
  }

  /**
   * Emails with an idempotency key advance the checkpoint later and together, because losing the
   * last second of them is harmless.
   */
  public void noteClaimed(int emails) {
    pendingClaims.addAndGet(emails);
  }

  /** Advances the checkpoint for the emails with an idempotency key since the last call. */
  public void advanceIfPending() {
    long pending = pendingClaims.get();
    if (pending > 0 && advance(ADVANCE, Map.of("inUse", providerInUse, "seen", highestSeen()))) {
      pendingClaims.addAndGet(-pending);
    }
  }

  /** Permits claims again. Returns false if the checkpoint has changed since it was read. */
  public boolean confirm(Checkpoint stored, Duration clockSkew) {
    return confirm(stored, clockSkew, !stored.isDeclaredMoved());
  }

  private boolean confirm(Checkpoint stored, Duration clockSkew, boolean mayHaveLost) {
    return statements.update(
            CONFIRM,
            Map.of(
                "mayHaveLost",
                mayHaveLost,
                "position",
                stored.position(),
                "server",
                stored.server(),
                "verified",
                stored.verifiedServer(),
                "skew",
                clockSkew.toString(),
                "keyWindow",
                keyWindow.toString(),
                "inUse",
                providerInUse))
        == 1;
  }

  /**
   * Marks the unsent emails as possibly sent and permits claims again, atomically.
   *
   * @param copy the highest position known outside the database
   * @param reliable whether no email was sent after that position
   * @return how many were marked; empty if the checkpoint has changed since it was read
   */
  public OptionalInt recordRewind(
      Checkpoint stored, long copy, boolean reliable, Duration clockSkew) {
    return transaction.execute(
        _ -> {
          // An email is either in the inbox now, or enqueued later by a statement that sees
          // lost_until.
          statements.update("lock table inbox in exclusive mode", Map.of());
          if (!confirm(stored, clockSkew, true)) {
            return OptionalInt.empty();
          }
          statements.update(
              REWIND, Map.of("copy", copy, "reliable", reliable, "skew", clockSkew.toString()));
          return OptionalInt.of(possiblySent.markAllUnsent(stored.time()));
        });
  }

  private boolean advance(String sql, Map<String, ?> parameters) {
    List<Long> positions = statements.query(sql, parameters, (row, _) -> row.getLong("position"));
    positions.forEach(position -> highestSeen.accumulateAndGet(position, Math::max));
    return !positions.isEmpty();
  }
}
