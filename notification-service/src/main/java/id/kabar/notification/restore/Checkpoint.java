package id.kabar.notification.restore;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * The ledger's checkpoint as the database has it.
 *
 * @param server identifies the running server and its copy of the ledger
 * @param verifiedServer the value of {@code server} at the last verification; empty before the
 *     first
 */
public record Checkpoint(long position, String server, String verifiedServer) {

  public boolean isVerified() {
    return server.equals(verifiedServer);
  }

  /** Whether verification has just been switched on, so that no copy is expected to exist. */
  public boolean isFirstCheck() {
    return verifiedServer.isEmpty();
  }

  /** The first verification sets the position to 1, and a send sets it to its time. */
  boolean hasSent() {
    return position > 1;
  }

  /** Whether an operator has declared a restore, as the backup runbook describes. */
  public boolean isDeclaredRestored() {
    return verifiedServer.equals("restored");
  }

  /** Whether an operator has declared this database a complete copy of a stopped service's. */
  public boolean isDeclaredMoved() {
    return verifiedServer.equals("moved");
  }

  /** The time of the last send that this database has recorded. */
  public Instant time() {
    return Instant.EPOCH.plus(position, ChronoUnit.MICROS);
  }
}
