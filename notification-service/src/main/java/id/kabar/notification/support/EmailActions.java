package id.kabar.notification.support;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.redelivery.SupportActions;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Sends one email again, or confirms that it arrived. Each request is decided under a lock, from
 * the facts that its {@link Advice} is based on.
 */
@Component
class EmailActions {

  private final OrderService orders;
  private final HistoryQueries queries;
  private final EmailStatuses statuses;
  private final Resends resends;
  private final ResendQueue queue;
  private final ResendLimits limits;
  private final SupportActions deadLetters;
  private final TransactionTemplate transaction;

  EmailActions(
      OrderService orders,
      HistoryQueries queries,
      EmailStatuses statuses,
      Resends resends,
      ResendQueue queue,
      ResendLimits limits,
      SupportActions deadLetters,
      TransactionTemplate transaction) {
    this.orders = orders;
    this.queries = queries;
    this.statuses = statuses;
    this.resends = resends;
    this.queue = queue;
    this.limits = limits;
    this.deadLetters = deadLetters;
    this.transaction = transaction;
  }

  void sendAgain(UUID subject, UUID emailId, SendAgainRequest request, String operator) {
    UUID key = request.key();
    if (key == null) {
      throw Problems.badRequest("key: required; use a new UUID, and the same one for a retry");
    }
    String reason =
        requireNonNullElse(Problems.optionalReason(request.reason()), Resends.NO_REASON);
    String to =
        request.to() == null || request.to().isBlank() ? null : TypedAddress.read(request.to());
    UUID order = HistorySubject.of(subject, orders).aggregateId();
    OrderActivity activity = resends.activityOf(order);
    OrderEvent event =
        queries.of(order, activity.events()).requireEventOf(emailId, activity.events());
    Map<UUID, List<AttachmentSummary>> attachments = resends.attachmentsOf(List.of(event));
    transaction.executeWithoutResult(
        _ -> {
          EmailFacts email = lock(order, emailId, activity, attachments);
          OrderRecords records = email.records();
          if (records.hasResend(event, key)
              || records
                  .deadLetterOf(emailId)
                  .filter(each -> deadLetters.wasReplayed(each, key))
                  .isPresent()) {
            return;
          }
          limits.requireUnusedKey(key);
          requireSendable(email, event, to);
          if (email.mayHaveArrived() && !Boolean.TRUE.equals(request.acceptDuplicate())) {
            throw conflict(
                "may-have-arrived",
                "This email may have arrived, so the recipient could get it twice. To send it anyway, set acceptDuplicate.");
          }
          DeadLetter replay = to == null ? replayOf(email) : null;
          if (replay != null) {
            limits.requireCapacity(order, List.of(requireNonNull(email.stored())));
            deadLetters.replay(replay, key, operator, reason);
          } else {
            resends.requireFinished(event, records);
            limits.requireCapacity(order, records.emailsAbout(event));
            resends.enqueue(
                order,
                event,
                records,
                key,
                requireNonNullElse(to, event.recipient()),
                operator,
                reason);
          }
        });
  }

  /** Needs order-service only if the subject is a requested email of an order. */
  void confirmArrival(UUID subject, UUID emailId, @Nullable String reason, String operator) {
    String why = Problems.optionalReason(reason);
    UUID order =
        queries.of(subject, List.of()).email(emailId).isPresent()
            ? subject
            : HistorySubject.of(subject, orders).aggregateId();
    transaction.executeWithoutResult(
        _ -> {
          EmailFacts email = lock(order, emailId, OrderActivity.NONE, Map.of());
          DeadLetter open = email.openDeadLetter().orElse(null);
          if (open != null && email.mayHaveArrived()) {
            deadLetters.confirmArrival(open, operator, why);
          } else if (!email
              .situation()
              .isSuccess()) { // a colleague or a report may have been faster
            throw conflict(
                "outcome-not-unknown",
                "There is no unknown outcome to close. " + Advice.of(email).summary());
          }
        });
  }

  private EmailFacts lock(
      UUID order,
      UUID email,
      OrderActivity activity,
      Map<UUID, List<AttachmentSummary>> attachments) {
    deadLetters.lock(email);
    queue.lock(order);
    return statuses.facts(activity, queries.of(order, activity.events()), attachments).stream()
        .filter(each -> email.equals(each.id()))
        .findFirst()
        .orElseThrow(
            () ->
                Problems.of(
                    HttpStatus.NOT_FOUND,
                    "no-such-email",
                    "This history has no email " + email + "."));
  }

  /** Returns null if a resend is the better way. */
  private static @Nullable DeadLetter replayOf(EmailFacts email) {
    return email
        .replayableDeadLetter()
        .filter(
            open ->
                !email.canBeResentWithoutAddress()
                    || (open.favorsReplay() && !email.wasCorrectedSince()))
        .orElse(null);
  }

  private static void requireSendable(EmailFacts email, OrderEvent event, @Nullable String to) {
    Resends.requireNotErased(event);
    ExpiredContent.requireData(event);
    ExpiredContent.requireAttachments(event, requireNonNullElse(email.attachments(), List.of()));
    if (email.isCopy() && to != null) {
      throw Problems.badRequest("to: the shop's copy cannot be sent to another address");
    }
    Advice advice = Advice.of(email);
    if (!advice.actions().contains(EmailAction.SEND_AGAIN)
        && !advice.actions().contains(EmailAction.CORRECT_ADDRESS)) {
      throw switch (email.situation()) {
        case WAITING ->
            conflict("email-under-way", "This email is still pending. " + advice.summary());
        case REPLACED -> conflict("already-sent-again", "This email has already been sent again.");
        default ->
            conflict("cannot-send-again", "This email cannot be sent again. " + advice.summary());
      };
    }
    if (to == null
        && !email.canBeResentWithoutAddress()
        && email.replayableDeadLetter().isEmpty()) {
      throw conflict(
          "recipient-unknown",
          "This email went to an address that Kabar has stored only masked. Enter the address again.");
    }
  }

  private static RuntimeException conflict(String problem, String detail) {
    return Problems.of(HttpStatus.CONFLICT, problem, detail);
  }
}
