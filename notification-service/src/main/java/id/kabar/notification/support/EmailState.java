package id.kabar.notification.support;

/** The state of one email, as support staff see it. */
public enum EmailState {
  WAITING("is waiting to be sent", 1),
  SENDING("is being sent", 1),
  SENT("was accepted by the provider", 0),
  DELIVERED("was delivered", 0),
  BOUNCED("bounced; resend it to a corrected address", 2),
  DEAD_LETTER("failed", 2),
  MISSING("was lost before it was queued, and is being recovered", 2),
  DISCARDED("was discarded by an operator", 0),
  ERASED("was not sent because the customer was erased", 0),
  PRUNED("is older than the retained history", 0);

  private final String phrase;
  private final int urgency;

  EmailState(String phrase, int urgency) {
    this.phrase = phrase;
    this.urgency = urgency;
  }

  /** Completes the phrase "The receipt email". */
  String phrase() {
    return phrase;
  }

  int urgency() {
    return urgency;
  }
}
