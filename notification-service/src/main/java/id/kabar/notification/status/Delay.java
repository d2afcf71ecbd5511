package id.kabar.notification.status;

/** What Kabar waits for before it sends an email. */
public enum Delay {
  /** The relay has not published its event. */
  PUBLICATION,
  /** Its event is in Kafka. */
  UNREAD,
  /** The same while reconciliation is off, so that a loss would go unnoticed. */
  UNREAD_OR_LOST,
  RECOVERY,
  LEDGER_CHECK,
  REPLAY,
  QUEUE,
  EARLIER_EMAIL,
  NEXT_ATTEMPT,
  PAUSE,
  RATE_LIMIT,
  ACCOUNT,
  OUTAGE,
  PROVIDER_RESPONSE
}
