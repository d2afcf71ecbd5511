package id.kabar.notification.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.ledger.PossiblySentEmails;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Resends the emails that failed at an earlier address of the customer to the current one: all or
 * none, and each once per correction. The inbox sends them in the sequence of their events.
 */
@Component
class RejectedEmails {

  private final HistoryQueries queries;
  private final EmailStatuses statuses;
  private final Resends resends;
  private final ResendQueue queue;
  private final ResendLimits limits;
  private final PossiblySentEmails possiblySent;
  private final TransactionTemplate transaction;

  RejectedEmails(
      HistoryQueries queries,
      EmailStatuses statuses,
      Resends resends,
      ResendQueue queue,
      ResendLimits limits,
      PossiblySentEmails possiblySent,
      TransactionTemplate transaction) {
    this.queries = queries;
    this.statuses = statuses;
    this.resends = resends;
    this.queue = queue;
    this.limits = limits;
    this.possiblySent = possiblySent;
    this.transaction = transaction;
  }

  void resend(UUID order, String operator, String reason) {
    OrderActivity activity = resends.activityOf(order);
    Map<UUID, List<AttachmentSummary>> attachments = resends.attachmentsOf(activity.events());
    transaction.executeWithoutResult(
        _ -> {
          queue.lock(order);
          OrderRecords records = queries.of(order, activity.events());
          List<EmailFacts> due =
              statuses.facts(activity, records, attachments).stream()
                  .filter(email -> email.situation().isRejection() && email.wasCorrectedSince())
                  .filter(email -> !Advice.of(email).actions().isEmpty())
                  .filter(email -> records.email(keyOf(order, email)).isEmpty())
                  .toList();
          if (!due.isEmpty()) {
            // Checked once, or an order with more such emails than the limit could never be fixed.
            limits.requireCapacity(order, List.of());
          }
          for (EmailFacts email : due) {
            OrderEvent event = requireNonNull(email.event());
            UUID key = keyOf(order, email);
            resends.requireFinished(event, records);
            // A restore may have undone an earlier request, which had the same key.
            possiblySent.remember(key, email.progress().at());
            resends.enqueue(order, event, records, key, event.recipient(), operator, reason);
          }
        });
  }

  /**
   * The same until the next correction, so a repeated request does not resend a resend that failed.
   */
  private static UUID keyOf(UUID order, EmailFacts email) {
    OrderEvent event = requireNonNull(email.event());
    Object source = event.type().equals(EmailKinds.RECEIPT_TYPE) ? order : event.eventId();
    String name = "correction:" + email.activity().corrections().size() + ":" + source;
    return UUID.nameUUIDFromBytes(name.getBytes(UTF_8));
  }
}
