package id.kabar.spring;

/** What became of an email to one recipient. */
public enum EmailState {
  /** Kabar has not taken the row yet. */
  WAITING,
  /** Kabar has taken the row, and has reported no outcome yet. */
  ACCEPTED,
  /** The provider accepted the email, or an operator confirmed that it arrived. */
  SENT,
  /** The email was sent, and then bounced or was not delivered. */
  FAILED,
  /** An operator must act. With the reason {@code OUTCOME_UNKNOWN}, it may have been sent. */
  NEEDS_ATTENTION,
  /** The email was discarded or has expired. */
  DISCARDED,
  /** The recipient was erased before Kabar reported the email as sent. */
  ERASED,
  /** Kabar rejected the row, for example because of an invalid address. */
  REJECTED,
  /** The table lacks the column {@code outcome}, or this starter does not know its value. */
  UNKNOWN
}
