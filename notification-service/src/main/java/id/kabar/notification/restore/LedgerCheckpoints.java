package id.kabar.notification.restore;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.database.SqlFile;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Advances a checkpoint as emails are sent, and records the result of its verification. A database
 * whose checkpoint is behind one that was seen earlier has lost records of sent emails.
 */
@Component
public class LedgerCheckpoints {

  private static final String ADVANCE = "select advance_checkpoint(:seen, :providerInUse)";

  private static final String READ =
      "select position, ledger_server() as server, coalesce(server, '') as verified from ledger_checkpoint";

  private static final String STATE =
      "select ledger_status(server, position, :seen) from ledger_checkpoint";

  private static final String IS_BEING_CHECKED =
      SqlFile.read(LedgerCheckpoints.class, "is-being-checked.sql");

  private static final String CONFIRM =
      SqlFile.read(LedgerCheckpoints.class, "confirm-checkpoint.sql");

  private static final String REWIND = SqlFile.read(LedgerCheckpoints.class, "record-rewind.sql");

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

  /** Makes the next verification count every unsent email as possibly sent. */
  public void declareRestore() {
    statements.query("select declare_restore()", Map.of(), (_, row) -> row);
  }

  /** The highest committed position that this instance has seen; zero if none. */
  public long highestSeen() {
    return highestSeen.get();
  }

  /** From now on this instance claims only from a ledger that has reached this position. */
  public void noteCopy(long position) {
    noteAdvanced(position);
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

  /**
   * Whether a sent email may still look waiting or failed: the ledger is unverified, or the
   * outcomes in the shop's outbox have yet to be read after a restore.
   */
  public boolean isBeingChecked() {
    return statements
        .query(IS_BEING_CHECKED, Map.of("seen", requiredPosition()), (row, _) -> row.getBoolean(1))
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
      noteAdvanced(stored.position());
    }
    return stored;
  }

  /** The arguments of {@code advance_checkpoint}. Pass its result to {@link #noteAdvanced}. */
  public Map<String, Object> advanceParameters() {
    return Map.of("seen", highestSeen(), "providerInUse", providerInUse);
  }

  /** Records a position that has been committed. */
  public void noteAdvanced(long position) {
    highestSeen.accumulateAndGet(position, Math::max);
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
    if (pending == 0) {
      return;
    }
    long position =
        statements.query(ADVANCE, advanceParameters(), (row, _) -> row.getLong(1)).getFirst();
    if (position > 0) {
      noteAdvanced(position);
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
                "providerInUse",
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
              REWIND,
              Map.of(
                  "copy",
                  copy,
                  "reliable",
                  reliable,
                  "declared",
                  stored.isDeclaredRestored(),
                  "skew",
                  clockSkew.toString()));
          return OptionalInt.of(possiblySent.markAllUnsent(stored.time()));
        });
  }
}
