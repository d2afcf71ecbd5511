package id.kabar.notification.restore;

/**
 * Whether the ledger has been verified since this instance started, and since the last database
 * restart, failover or restore.
 */
public enum LedgerState {
  VERIFIED,
  /** No email is claimed until the verification completes. */
  UNVERIFIED,
  /** Emails are claimed without verification, and lost events are not detected. */
  RECONCILIATION_OFF
}
