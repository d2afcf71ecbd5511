package id.kabar.notification.recovery.redelivery;

/** Why a request about one email is rejected. */
public enum Obstacle {
  /** order-service has no event for it. */
  NO_SUCH_EMAIL,
  NO_RECEIPT,
  ERASED,
  /** Nobody sees or repeats it. An operator can replay its stored record, to the same address. */
  SECRET,
  /** Nobody sees it. It goes again only to the same address, and only after a failure. */
  PRIVATE,
  EXPIRED,
  /** No correction restores the personal data of an earlier email. */
  CUSTOMER_DATA_EXPIRED,
  DATA_EXPIRED,
  ATTACHMENTS_EXPIRED,
  /** The shop's copy can only be replayed, to its own address. */
  COPY_NOT_RESENDABLE,
  /** The shop's copy is no longer stored, or its address does not exist. */
  COPY_NOT_REPLAYABLE,
  /** Reconciliation will recover and send it. */
  EVENT_MISSING,
  /** Kabar may still send it, or another email of its event. */
  PENDING,
  /** After a restart or restore, the ledger may not show yet what was sent. Temporary. */
  LEDGER_BEING_CHECKED,
  ALREADY_SENT_AGAIN,
  /** The recipient has complained, or an operator has decided against a possible duplicate. */
  UNWANTED,
  /** It went to a one-off address, which is stored only masked. */
  RECIPIENT_UNKNOWN,
  NOT_FOR_CUSTOMER,
  MAY_HAVE_ARRIVED,
  KEY_TAKEN,
  JUST_SENT_AGAIN,
  ORDER_LIMIT,
  HOURLY_LIMIT,
  /** There is no unknown outcome to close. */
  OUTCOME_KNOWN,
  NO_ATTEMPT,
  /** Support may close only an email that the provider has rejected or bounced. */
  NOT_REJECTED
}
