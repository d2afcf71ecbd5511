package id.kabar.notification.deadletter;

import java.util.Locale;

/** Why a dead letter is not replayed. */
public enum Refusal {
  NOT_OPEN("The dead letter is already resolved or discarded."),
  ON_ITS_WAY("The dead letter has been replayed, and its email is waiting in the inbox."),
  BEING_REPLAYED("Another request or replay job is replaying this dead letter."),
  ADDRESS_REFUSED(
      "The address is unknown or suppressed. Use \"Correct the address\" on the"
          + " support page. If the address is right, remove it from the provider's suppression list,"
          + " then force the replay with a reason."),

  ALREADY_RESENT("The email has been sent again since; the dead letter is now closed."),

  RECIPIENT_UNKNOWN(
      "The recipient or the content is no longer known: the customer was erased, the data has expired, the email is secret or has expired, or this was the shop's copy or went"
          + " to a one-off address. The support page shows what can be done; otherwise discard the dead letter."),
  ALREADY_SENT("The email has been sent in the meantime; the dead letter is now resolved."),
  TOO_MANY_REPLAYS(
      "The dead letter has reached notification.dead-letters.max-replays. Fix the cause, then"
          + " force the replay with a reason, or discard it."),
  OUTCOME_UNKNOWN(
      "An earlier attempt may have been accepted, and the provider would not detect a duplicate:"
          + " the customer could get a second email. Check the provider's log. If no copy has arrived,"
          + " force the replay with a reason. Otherwise record that it arrived or, after a bounce, discard the dead letter."),
  /** Occurs only in replay jobs of version 0.1.0. */
  ORIGIN_UNKNOWN("The dead letter did not come from the topic that it was replayed to.");

  private final String explanation;

  Refusal(String explanation) {
    this.explanation = explanation;
  }

  public String explanation() {
    return explanation;
  }

  /** Its problem's name. */
  public String problem() {
    return "replay-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Whether an operator may override it. */
  public boolean yieldsToForce() {
    return this == TOO_MANY_REPLAYS
        || this == OUTCOME_UNKNOWN
        || this == ON_ITS_WAY
        || this == ADDRESS_REFUSED;
  }
}
