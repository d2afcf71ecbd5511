package id.kabar.notification.recovery.reconciliation;

/**
 * Where the email of an expected event stands. The last three values are final, except that a
 * delivery report can reopen SENT.
 */
enum EventStatus {
  /** Still in the outbox. */
  UNPUBLISHED,
  /** Published, and possibly in the part of a topic that the consumers have not read. */
  UNREAD,
  /** Not in the ledger although the consumers have read past its publication. */
  MISSING,
  QUEUED,
  DEAD_LETTER,
  SENT,
  /** Discarded by an operator, in the outbox or here. */
  DISCARDED,
  ERASED
}
