package id.kabar.notification.operations.support.list;

import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.Situation;

/** The names of situations and states in a list and in a verdict. */
public final class Labels {

  private Labels() {}

  public static String of(Situation situation) {
    return switch (situation) {
      case WAITING -> "Waiting";
      case SENT -> "Sent";
      case DELIVERED -> "Delivered";
      case ARRIVED -> "Arrived";
      case COMPLAINED -> "Marked as spam";
      case ADDRESS_UNKNOWN -> "Address does not exist";
      case MAILBOX_FULL -> "Mailbox full";
      case SUPPRESSED -> "Address blocked by the provider";
      case UNSUBSCRIBED -> "Unsubscribed";
      case BLOCKED -> "Blocked by a filter";
      case BOUNCED -> "Bounced";
      case UNDELIVERED -> "Not delivered";
      case OUTCOME_UNKNOWN -> "May have arrived";
      case FAILED -> "Not sent";
      case TEMPLATES_MISSING -> "No template";
      case ADDRESS_IN_DOUBT -> "Address in doubt";
      case REPLACED -> "Sent again";
      case DISCARDED -> "Discarded";
      case EXPIRED -> "Expired";
      case EXPIRED_IN_DOUBT -> "Expired; may have arrived";
      case ERASED -> "Customer erased";
      case PRUNED -> "No longer recorded";
    };
  }

  /** Completes the phrase "The receipt email". */
  public static String phrase(EmailState state) {
    return switch (state) {
      case WAITING -> "is waiting to be sent";
      case SENDING -> "is being sent";
      case SENT -> "was accepted by the provider";
      case DELIVERED -> "was delivered";
      case BOUNCED -> "bounced; resend it to a corrected address";
      case DEAD_LETTER -> "failed";
      case MISSING -> "was lost before it was queued, and is being recovered";
      case DISCARDED -> "was discarded by an operator";
      case EXPIRED -> "expired before it could be sent";
      case ERASED -> "was closed because the customer was erased";
      case PRUNED -> "is older than the retained history";
    };
  }
}
