package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.provider.bounces.MailboxAction;
import id.kabar.notification.recovery.redelivery.Obstacle;
import id.kabar.notification.recovery.redelivery.RedeliveryPolicy;
import id.kabar.notification.status.Delay;
import id.kabar.notification.status.Destination;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.StoredEmail;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What support staff are told about an email, and what they can do.
 *
 * @param summary one plain sentence
 * @param actions only those that can work, the most suitable first
 */
record Advice(String summary, List<EmailAction> actions) {

  private static final String POSSIBLY_AT_OLD_ADDRESS = ", possibly at the old address";

  static Advice of(EmailFacts email, boolean hasPreview, boolean seesBounces) {
    return new Advice(summary(email, seesBounces), actions(email, hasPreview));
  }

  static String summary(EmailFacts email, boolean seesBounces) {
    Situation situation = email.situation();
    if (situation == Situation.ERASED || (situation == Situation.DISCARDED && email.isErased())) {
      return erased(email);
    }
    Destination destination = email.destination();
    if (destination.isDuringCorrection(situation)) {
      return "The address was corrected after Kabar had begun to send it, so it may have gone to either address.";
    }
    if ((situation == Situation.SENT || situation == Situation.DELIVERED)
        && destination == Destination.FORMER) {
      return "It was sent to an old address, which a correction has replaced.";
    }
    if (situation == Situation.UNSUBSCRIBED) {
      return rejection(situation, email) + ".";
    }
    if (situation.isRejection() || situation == Situation.FAILED) {
      String obstacle = obstacle(email);
      String failure =
          situation == Situation.FAILED ? failure(email) : lastRejection(situation, email);
      if (email.failedDomainAuthentication()) {
        failure =
            "The shop's domain failed authentication, so an operator must check its SPF, DKIM and DMARC records";
      }
      if (obstacle != null) {
        return (situation == Situation.FAILED ? "It was not sent" : failure)
            + ", and it cannot be sent again because "
            + obstacle
            + ".";
      }
      if (email.risksDuplicate()) {
        failure += ", but another copy may have arrived";
      }
      if (email.isPrivate() && suitable(situation, email).contains(EmailAction.CORRECT_ADDRESS)) {
        return failure
            + (suitable(situation, email).getFirst() == EmailAction.SEND_AGAIN
                ? "; send it again, or if the address is wrong, correct it in the shop and request a new email there instead."
                : "; a private message goes to no other address, so correct a wrong one in the shop and request a new email there.");
      }
      if (!email.mayHaveFailedAtFormerAddress() || email.risksDuplicate()) {
        return failure + ".";
      }
      return destination == Destination.FORMER
          ? "It did not reach the old address, and has not been sent to the corrected one yet."
          : failure
              + ", but that may concern only the old address; send it again to try the corrected one.";
    }
    return switch (situation) {
      case WAITING -> waiting(email);
      case TEMPLATES_MISSING ->
          "Its kind or brand is misspelt or has no working templates; it is sent as soon as the shop adds them.";
      case SENT -> sent(email, seesBounces);
      case DELIVERED -> "It was delivered to the recipient's mail server.";
      case ARRIVED -> email.confirmedBy() + " confirmed that it arrived.";
      case COMPLAINED -> "It arrived, and the recipient marked it as spam.";
      case OUTCOME_UNKNOWN ->
          doubt(email)
              + switch (destination) {
                case CURRENT -> "";
                case FORMER -> ", but only at the old address";
                case EITHER -> POSSIBLY_AT_OLD_ADDRESS;
              }
              + "; check with the "
              + recipient(email)
              + " or the email provider.";
      case ADDRESS_IN_DOUBT ->
          email.dataExpiredAt() != null
              ? "It was not sent, and it cannot be sent again because " + obstacle(email) + "."
              : "It was not sent, because a correction of the address failed or was lost; enter the right address, even if it is the same.";
      case REPLACED -> replaced(email);
      case DISCARDED ->
          email.hasAttemptInDoubt()
              ? "It may have arrived, and an operator decided not to send it again."
              : email
                  .discardedRejection()
                  .map(why -> lastRejection(why, email) + "; the email was marked as handled.")
                  .orElse("It was not delivered, and an operator decided that it need not be.");
      case EXPIRED -> "It expired before it could be sent; the shop must request a new email.";
      case EXPIRED_IN_DOUBT -> "It may have arrived, and is not sent again because it has expired.";
      default ->
          email.mayHaveArrived()
              ? "It may have arrived, but Kabar no longer records what became of it."
              : "It is too old: Kabar no longer records what became of it.";
    };
  }

  private static String erased(EmailFacts email) {
    Situation failure = email.failureBeforeErasure().orElse(null);
    if (failure == null && email.situation() == Situation.ERASED) {
      return "It was not sent, because the customer's data was erased.";
    }
    String outcome =
        failure == Situation.OUTCOME_UNKNOWN ? "It may have arrived" : "It was not sent";
    return (failure != null && failure.isRejection() ? rejection(failure, email) : outcome)
        + "; the customer's data was erased afterwards.";
  }

  private static String sent(EmailFacts email, boolean seesBounces) {
    if (email.hasBounceMessage(MailboxAction.FORWARDED)) {
      return "It failed, but possibly only at an address to which it was forwarded, so it may have arrived; check with the "
          + recipient(email)
          + ".";
    }
    if (email.hasBounceMessage(MailboxAction.DELAYED)) {
      return "It was delayed and may have arrived since, so sending it again may deliver it twice.";
    }
    if (email.wasDelayed()) {
      return "It is delayed and the email provider keeps trying, so sending it again may deliver it twice.";
    }
    return seesBounces
        ? "The email provider accepted it, and Kabar knows of neither a delivery nor a problem."
        : "The email provider accepted it, but Kabar is not set up to see bounces, so a wrong address would not be shown here.";
  }

  private static String doubt(EmailFacts email) {
    return switch (email.openDeadLetter().map(DeadLetter::reason).orElse(null)) {
      case RECORD_LOST ->
          "Kabar may have lost its records of this email in a restore or restart, so it may have arrived or never been sent";
      case REPORTED_AGAIN ->
          "The shop sent its data again with other details, and the first email may have arrived";
      case null, default -> "It may have arrived";
    };
  }

  private static String lastRejection(Situation situation, EmailFacts email) {
    return email.destination().isBeforeCorrection(situation)
        ? "It failed at the old address"
        : rejection(situation, email);
  }

  private static String rejection(Situation situation, EmailFacts email) {
    return switch (situation) {
      case ADDRESS_UNKNOWN ->
          email.isCopy()
              ? "The address for the shop's copies does not exist"
              : "This address does not exist";
      case MAILBOX_FULL -> "The " + recipient(email) + "'s mailbox is full";
      case SUPPRESSED ->
          "The email provider does not send to this address until an operator takes it off the provider's suppression list";
      case UNSUBSCRIBED ->
          "The " + recipient(email) + " has unsubscribed, so the email provider did not send it";
      case BLOCKED -> "A spam or security filter blocked it";
      case BOUNCED -> "It bounced, so the address may be wrong";
      default -> "The email provider or the " + recipient(email) + "'s mail server rejected it";
    };
  }

  private static String failure(EmailFacts email) {
    DeadLetter open = email.openDeadLetter().orElse(null);
    return "It was not sent, because "
        + switch (open == null ? Cause.POISON : open.cause()) {
          case POISON -> "Kabar could not read its data";
          case CREDENTIALS_REFUSED -> "the email provider rejected the shop's account or sender";
          case PROVIDER_UNAVAILABLE -> "the email provider was unavailable for too long";
          default ->
              requireNonNull(open).reason() == FailureReason.TEMPLATE_FAILED
                  ? "its data or its template has an error that the shop must fix first"
                  : "of an error that an operator should look at first";
        };
  }

  private static String waiting(EmailFacts email) {
    Delay delay = requireNonNullElse(email.progress().delay(), Delay.QUEUE);
    if (delay != Delay.PROVIDER_RESPONSE && email.mayHaveArrived()) {
      return "It may have arrived"
          + (email.destination() == Destination.CURRENT ? "" : POSSIBLY_AT_OLD_ADDRESS)
          + "; Kabar will retry automatically, so do not send it again.";
    }
    if (email.waitsAfterSharedRefusal()
        && Set.of(Delay.NEXT_ATTEMPT, Delay.QUEUE, Delay.ACCOUNT).contains(delay)) {
      return "The mail server refused several recipients in the same words, so it may limit the shop's emails, or this address may be wrong; Kabar keeps trying for up to a day.";
    }
    boolean full =
        email.attempts().reversed().stream()
            .limit(1)
            .filter(email::wentToCurrentAddress)
            .anyMatch(each -> each.situation() == Situation.MAILBOX_FULL);
    return delay == Delay.NEXT_ATTEMPT && full
        ? rejection(Situation.MAILBOX_FULL, email) + ", and Kabar will try again automatically."
        : Waits.sentence(delay);
  }

  private static String replaced(EmailFacts email) {
    StoredEmail next = email.replacement().orElse(null);
    StoredEmail own = requireNonNull(email.stored());
    if (next != null && next.dueAt() != null) {
      return "It is queued to be sent again.";
    }
    if (next == null || next.shownRecipient(email.event()) == null) {
      return "Sent again.";
    }
    boolean redirected = Boolean.TRUE.equals(next.redirected());
    if (redirected && email.isForCustomer()) {
      return "Sent again to " + next.recipient() + ", an address for this email only.";
    }
    Destination resend = email.destinationOf(next);
    if (resend != Destination.CURRENT) {
      return resend == Destination.FORMER
          ? "Sent again, but not to the current address."
          : "Sent again, possibly to the old address.";
    }
    if (Objects.equals(next.redirected(), false) && email.isOneOffResendForCustomer()) {
      return "Sent again to the customer's address.";
    }
    if (email.destination() != Destination.CURRENT
        || (own.recipient() == null ? redirected : !own.recipient().equals(next.recipient()))) {
      return "Sent again to the corrected address.";
    }
    // Two addresses can have the same masked form.
    return email.event() != null
            && Objects.equals(next.redirected(), false)
            && !email.isRedirected()
        ? "Sent again to the same address."
        : "Sent again to " + next.recipient() + ".";
  }

  private static String recipient(EmailFacts email) {
    if (email.isCopy()) {
      return "shop";
    }
    return email.isForCustomer() ? "customer" : "recipient";
  }

  /** Why neither a replay nor a resend can work. */
  private static @Nullable String obstacle(EmailFacts email) {
    return switch (RedeliveryPolicy.obstacleToSendingAgain(email)) {
      case ERASED -> "the customer's data was erased";
      case SECRET -> "it is secret; the recipient can request a new one from the shop";
      case PRIVATE -> "it is private; the recipient can request a new one from the shop";
      case EXPIRED -> "it has expired";
      case CUSTOMER_DATA_EXPIRED ->
          "the " + (email.isCopy() ? "customer" : recipient(email)) + "'s data has expired";
      case DATA_EXPIRED -> "its data has expired; the shop must request a new email";
      case ATTACHMENTS_EXPIRED -> "its attachments have expired; the shop must request a new email";
      case COPY_NOT_REPLAYABLE -> "it is only the shop's copy";
      case null, default -> null;
    };
  }

  /** Without the event, it is unknown whether a better action than "Handled" exists. */
  private static List<EmailAction> actions(EmailFacts email, boolean hasPreview) {
    Situation situation = email.situation();
    List<EmailAction> actions = new ArrayList<>(possible(situation, email));
    if (email.isOneOffResendForCustomer()
        && !email.isCustomersAddressUnknown()
        && RedeliveryPolicy.maySendToCustomer(email)) {
      actions.add(EmailAction.SEND_TO_CUSTOMER);
    }
    if (email.canBeHandled() && email.event() != null) {
      boolean onlyShopCanCorrect =
          suitable(situation, email).indexOf(EmailAction.CORRECT_ADDRESS) == 0
              && !actions.contains(EmailAction.CORRECT_ADDRESS);
      actions.add(onlyShopCanCorrect ? 0 : actions.size(), EmailAction.MARK_HANDLED);
    }
    if (hasPreview) {
      actions.add(EmailAction.PREVIEW);
    }
    if (email.canBeDiscarded()) {
      actions.add(EmailAction.DISCARD);
    }
    return List.copyOf(actions);
  }

  private static List<EmailAction> possible(Situation situation, EmailFacts email) {
    if (email.discardedRejection().orElse(situation) == Situation.UNSUBSCRIBED) {
      return List.of();
    }
    List<EmailAction> actions = new ArrayList<>(suitable(situation, email));
    Obstacle obstacle = RedeliveryPolicy.obstacleToSendingAgain(email);
    if (obstacle == Obstacle.RECIPIENT_UNKNOWN) {
      return List.of(EmailAction.CORRECT_ADDRESS); // the address must be entered again
    }
    if (obstacle == Obstacle.PENDING && email.waitsAfterSharedRefusal()) {
      return email.isCopy() || email.isPrivate() ? List.of() : List.of(EmailAction.CORRECT_ADDRESS);
    }
    if (obstacle != null || email.id() == null) {
      actions.retainAll(List.of(EmailAction.CONFIRM_ARRIVED));
    } else if (email.isCopy() || email.isPrivate()) {
      actions.remove(EmailAction.CORRECT_ADDRESS);
      if (email.isPrivate() && situation == Situation.ADDRESS_UNKNOWN && actions.isEmpty()) {
        actions.add(EmailAction.SEND_AGAIN); // the mailbox may exist by now
      }
    }
    return actions;
  }

  private static List<EmailAction> suitable(Situation situation, EmailFacts email) {
    if (email.mayHaveFailedAtFormerAddress()) {
      return email.destination() == Destination.FORMER
          ? List.of(EmailAction.SEND_AGAIN)
          : List.of(EmailAction.SEND_AGAIN, EmailAction.CORRECT_ADDRESS);
    }
    if (email.discardedRejection().orElse(null) == Situation.ADDRESS_UNKNOWN
        && email.destination() != Destination.FORMER) {
      return forUnknownAddress(email);
    }
    return switch (situation) {
      case ADDRESS_UNKNOWN -> forUnknownAddress(email);
      case BOUNCED, SUPPRESSED, ADDRESS_IN_DOUBT ->
          List.of(EmailAction.CORRECT_ADDRESS, EmailAction.SEND_AGAIN);
      case BLOCKED, UNDELIVERED ->
          email.failedDomainAuthentication()
              ? List.of(EmailAction.SEND_AGAIN)
              : List.of(EmailAction.SEND_AGAIN, EmailAction.CORRECT_ADDRESS);
      case OUTCOME_UNKNOWN -> List.of(EmailAction.CONFIRM_ARRIVED, EmailAction.SEND_AGAIN);
      case MAILBOX_FULL, FAILED, SENT, DELIVERED, ARRIVED, PRUNED, DISCARDED ->
          List.of(EmailAction.SEND_AGAIN);
      case WAITING,
          TEMPLATES_MISSING,
          UNSUBSCRIBED,
          COMPLAINED,
          REPLACED,
          EXPIRED,
          EXPIRED_IN_DOUBT,
          ERASED ->
          List.of();
    };
  }

  /** A correction may lead to another mailbox with the same hash, so a person can still try it. */
  private static List<EmailAction> forUnknownAddress(EmailFacts email) {
    return email.precedesCorrection()
        ? List.of(EmailAction.CORRECT_ADDRESS, EmailAction.SEND_AGAIN)
        : List.of(EmailAction.CORRECT_ADDRESS);
  }
}
