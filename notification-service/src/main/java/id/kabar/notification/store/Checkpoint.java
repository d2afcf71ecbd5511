package id.kabar.notification.store;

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

  /** Whether an operator has declared a restore, as the backup runbook describes. */
  public boolean isDeclaredRestored() {
    return verifiedServer.equals("restored");
  }
}
