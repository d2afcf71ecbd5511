package id.kabar.notification.operations.support;

import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.event.Content;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.operations.support.AddressCorrections.Made;
import id.kabar.notification.operations.support.HistorySubject.OfOrder;
import id.kabar.notification.operations.support.HistorySubject.Standalone;
import id.kabar.notification.operations.support.HistorySubject.Unknown;
import id.kabar.notification.operations.support.deadletters.DeadLetterSummaries;
import id.kabar.notification.operations.support.list.Labels;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderDirectory;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.orderservice.OrderServiceException;
import id.kabar.notification.orderservice.RequestedEmail;
import id.kabar.notification.recovery.deliveryreports.BounceSources;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.EmailStatuses;
import id.kabar.notification.status.HistoryQueries;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.status.Situation;
import id.kabar.notification.web.TechnicalCauses;
import java.security.Principal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Combines what this service and order-service know about the emails of an order, or about a
 * standalone email.
 */
@Component
class Histories {

  /** The fields that an order and a standalone email both have. */
  private record Addressee(
      @Nullable String shown, @Nullable String brand, @Nullable Instant dataExpiredAt) {}

  private final HistoryQueries queries;
  private final EmailStatuses statuses;
  private final OrderService orders;
  private final OrderDirectory directory;
  private final EmailKinds kinds;
  private final DeadLetterSummaries summaries;
  private final Previews previews;
  private final BounceSources bounces;

  Histories(
      HistoryQueries queries,
      EmailStatuses statuses,
      OrderService orders,
      OrderDirectory directory,
      EmailKinds kinds,
      DeadLetterSummaries summaries,
      Previews previews,
      BounceSources bounces) {
    this.queries = queries;
    this.statuses = statuses;
    this.orders = orders;
    this.directory = directory;
    this.kinds = kinds;
    this.summaries = summaries;
    this.previews = previews;
    this.bounces = bounces;
  }

  OrderHistory afterAction(UUID subjectId, Principal account) {
    return after(subjectId, account, null, null);
  }

  OrderHistory afterCorrection(UUID subjectId, Made correction, Principal account) {
    return after(subjectId, account, correction, null);
  }

  OrderHistory afterClosing(UUID subjectId, boolean unchanged, Principal account) {
    return after(subjectId, account, null, unchanged);
  }

  /** A role that may act on an email may see its subject. */
  private OrderHistory after(
      UUID subjectId, Principal account, @Nullable Made correction, @Nullable Boolean unchanged) {
    return find(subjectId, /* full= */ false, /* subjects= */ true, account, correction, unchanged)
        .orElseThrow();
  }

  /**
   * Returns the history; empty if neither service knows the id.
   *
   * @param subjectId see {@link HistorySubject#of}
   * @param full whether to show addresses unmasked, and the names of files
   * @param subjects whether to show the subjects of messages
   */
  Optional<OrderHistory> find(UUID subjectId, boolean full, boolean subjects, Principal account) {
    return find(subjectId, full, subjects, account, null, null);
  }

  private Optional<OrderHistory> find(
      UUID subjectId,
      boolean full,
      boolean subjects,
      Principal account,
      @Nullable Made correction,
      @Nullable Boolean unchanged) {
    boolean causes = TechnicalCauses.areShownTo(account);
    HistorySubject subject = new Unknown(subjectId);
    OrderActivity activity = OrderActivity.NONE;
    Map<UUID, List<AttachmentSummary>> attachments = new HashMap<>();
    var messages = OrderDirectory.Recipients.NONE;
    String note;
    boolean unknown = false;
    try {
      subject = HistorySubject.of(subjectId, orders);
      activity = orders.activity(subject.aggregateId());
      for (OrderEvent event : activity.events()) {
        if (event.eventId() != null) {
          attachments.put(event.eventId(), orders.attachments(event));
        }
      }
      note = subject instanceof OfOrder it ? noteOn(it.order(), activity.events()) : null;
      messages = directory.recipients(idsOfMessages(activity));
    } catch (OrderServiceException e) {
      note = TechnicalCauses.explain("Subjects cannot be shown.", e.getMessage(), causes);
    } catch (OrderLookupFailed e) {
      unknown = subject instanceof Unknown && e.isPermanent();
      note = TechnicalCauses.explain("The history may be incomplete.", e.getMessage(), causes);
    }
    UUID id = subject.aggregateId();
    Order order = subject instanceof OfOrder it ? it.order() : null;
    activity = queries.withUnlistedEvents(id, activity);
    List<OrderEvent> events = activity.events();
    OrderRecords records = queries.of(id, events);
    if (unknown && records.isEmpty() && events.isEmpty()) {
      return Optional.empty();
    }
    var origins = new EmailOrigins(events, records, attachments, messages, kinds, full);
    List<EmailFacts> facts = statuses.facts(activity, records, attachments);
    List<EmailStatus> emails =
        facts.stream()
            .map(email -> EmailStatus.of(email, origins, summaries, previews, bounces, subjects))
            .toList();
    List<Step> steps = Timeline.of(order, activity, records, origins, facts, causes);
    List<Wait> waits = waits(order, emails, records);
    String verdict =
        activity.rejectedReports().stream()
                .findFirst()
                .map(
                    report ->
                        "The shop's "
                            + report.kind()
                            + " report was rejected, so it caused no email. ")
                .orElse("")
            + verdict(emails, records, waits, note);
    RequestedEmail standalone = subject instanceof Standalone it ? it.email() : null;
    Addressee addressee =
        switch (subject) {
          case OfOrder(Order it, _) ->
              new Addressee(origins.shown(it.customerEmail()), it.brand(), it.dataExpiredAt());
          case Standalone(RequestedEmail it) ->
              new Addressee(origins.shown(it.to()), it.brand(), it.dataExpiredAt());
          case Unknown _ -> new Addressee(null, null, null);
        };
    return Optional.of(
        new OrderHistory(
            id,
            standalone == null ? null : standalone.kind(),
            standalone == null ? null : standalone.key(),
            standalone == null ? null : standalone.reference(),
            verdict,
            order == null ? null : order.status(),
            order == null ? null : order.orderNumber(),
            addressee.brand(),
            order == null ? null : order.totalAmount(),
            order == null ? null : order.currency(),
            addressee.shown(),
            addressee.dataExpiredAt(),
            emails,
            steps,
            waits,
            note,
            correction == null ? null : correction.resentIn(order),
            correction == null ? null : correction.isReplacedIn(order),
            unchanged));
  }

  private static List<UUID> idsOfMessages(OrderActivity activity) {
    return activity.events().stream()
        .filter(event -> event.stored().content() instanceof Content.Message)
        .map(event -> Objects.requireNonNull(event.eventId()))
        .toList();
  }

  private static @Nullable String noteOn(Order order, List<OrderEvent> events) {
    if (order.status().equals("CANCELLED") && events.isEmpty()) {
      return "The order was cancelled; no email is sent.";
    }
    return order.status().equals("PAID")
            && events.stream().noneMatch(event -> event.type().equals(EventTypes.RECEIPT))
        ? "The shop recorded the payment without a receipt."
        : null;
  }

  private static List<Wait> waits(
      @Nullable Order order, List<EmailStatus> emails, OrderRecords records) {
    List<Wait> waits = new ArrayList<>();
    if (order != null && order.status().equals("PENDING") && emails.isEmpty()) {
      waits.add(new Wait("its payment", null, null));
    }
    for (DeadLetter deadLetter : records.deadLetters()) {
      if (deadLetter.eventId() == null && deadLetter.isUnresolved()) {
        waits.add(new Wait(Waits.of(deadLetter), null, null));
      }
    }
    for (EmailStatus email : emails) {
      if (email.waitsFor() != null) {
        waits.add(new Wait(email.waitsFor(), email.nextAttemptAt(), email.id()));
      }
    }
    return waits;
  }

  private static String verdict(
      List<EmailStatus> emails, OrderRecords records, List<Wait> waits, @Nullable String note) {
    EmailStatus email =
        emails.stream()
            .filter(each -> each.copyOf() == null)
            .max(
                Comparator.comparing(EmailStatus::needsAttention)
                    .thenComparing(each -> each.nextActor() == NextActor.KABAR)
                    .thenComparing(each -> !records.isSuperseded(each.id()))
                    .thenComparing(EmailStatus::at))
            .orElse(null);
    if (email == null) {
      return waits.isEmpty()
          ? Objects.requireNonNullElse(note, "No email is recorded for this order.")
          : "No email was sent: the order is waiting for " + waits.getFirst().why() + ".";
    }
    String subject =
        "The "
            + Timeline.nameOf(email.kind())
            + " "
            + (email.key() == null || email.message() ? "" : "'" + email.key() + "' ");
    if (email.duringCorrection()) {
      return subject
          + "may have gone to either address, because the address was corrected while Kabar was sending it.";
    }
    if (email.beforeCorrection() && email.situation().isSuccess()) {
      return subject + "was sent to an old address, which a correction has replaced.";
    }
    if (email.situation() == Situation.OUTCOME_UNKNOWN
        || email.situation() == Situation.EXPIRED_IN_DOUBT) {
      return subject + "may have arrived; check with the recipient or the provider.";
    }
    if (email.situation() == Situation.ARRIVED) {
      return subject + "was confirmed as arrived.";
    }
    if (email.situation() == Situation.DISCARDED && email.state() == EmailState.BOUNCED) {
      return subject + "bounced, and was discarded.";
    }
    if (email.situation() == Situation.ERASED) {
      return subject + Labels.phrase(EmailState.ERASED) + ".";
    }
    if (email.situation() == Situation.UNSUBSCRIBED) {
      return subject + "was not delivered because the recipient has unsubscribed.";
    }
    if (email.situation() == Situation.MAILBOX_FULL) {
      return subject + "was not delivered because the mailbox is full.";
    }
    return switch (email.state()) {
      case WAITING ->
          subject
              + (email.needsAttention()
                  ? "failed: its event is invalid."
                  : "is waiting for " + email.waitsFor() + ".");
      case DEAD_LETTER ->
          subject
              + (email.needsAttention() && email.situation() != Situation.TEMPLATES_MISSING
                  ? "failed and "
                  : "")
              + "is waiting for "
              + email.waitsFor()
              + ".";
      default -> subject + Labels.phrase(email.state()) + ".";
    };
  }
}
