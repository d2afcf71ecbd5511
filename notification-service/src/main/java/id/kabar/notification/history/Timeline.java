package id.kabar.notification.history;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.RejectedReport;
import id.kabar.notification.store.Cause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Words the facts about an order as steps. Steps with the same time keep the order they are added
 * in.
 */
final class Timeline {

  private final EmailOrigins origins;
  private final List<Step> steps = new ArrayList<>();

  private Timeline(EmailOrigins origins) {
    this.origins = origins;
  }

  /**
   * Builds the steps; {@code order} is null for a standalone email, and while order-service is
   * unavailable.
   */
  static List<Step> of(
      @Nullable Order order, OrderActivity activity, OrderRecords records, EmailOrigins origins) {
    var timeline = new Timeline(origins);
    if (order != null) {
      timeline.add(order.createdAt(), "ORDERED", "ordered", null, null);
    }
    timeline.events(activity.events(), records);
    activity.corrections().forEach(timeline::correction);
    activity.rejectedReports().forEach(timeline::rejection);
    records.losses().forEach(timeline::loss);
    records.emails().forEach(timeline::email);
    records.attempts().forEach(timeline::attempt);
    records.reports().forEach(report -> timeline.report(report, records));
    records.deadLetters().forEach(deadLetter -> timeline.deadLetter(deadLetter, records));
    records.actions().forEach(timeline::action);
    return timeline.steps.stream().sorted(Comparator.comparing(Step::at)).toList();
  }

  private void events(List<OrderEvent> events, OrderRecords records) {
    List<StoredEmail> originals =
        records.emails().stream()
            .filter(each -> each.resentAt() == null && each.copyOf() == null)
            .toList();
    for (OrderEvent event : events) {
      UUID id =
          originals.stream()
              .filter(each -> each.isAbout(event))
              .map(StoredEmail::eventId)
              .findFirst()
              .orElse(event.eventId());
      event(event.occurredAt(), event.type(), id, origins.of(event));
    }
    for (StoredEmail email : originals) {
      if (events.stream().noneMatch(email::isAbout)) {
        UUID id = email.eventId();
        event(email.occurredAt(), email.type(), id, origins.of(id, email.type()));
      }
    }
  }

  private void event(
      @Nullable Instant at, String type, @Nullable UUID id, EmailOrigins.Origin origin) {
    if (type.equals(EmailKinds.RECEIPT_TYPE)) {
      add(at, "PAID", "paid", id, null);
    } else if (EmailKinds.isRequested(type)) {
      add(at, "REQUESTED", origin.kind() + " email requested", id, null);
    } else {
      add(at, "EVENT", origin.kind() + " recorded", id, type);
    }
  }

  private void correction(OrderActivity.Correction correction) {
    String actor = requireNonNullElse(correction.requestedBy(), "the shop");
    add(
        correction.correctedAt(),
        "ADDRESS_CORRECTED",
        actor + " corrected the address" + suffix(": ", correction.reason()),
        null,
        correction.caller() == null ? null : "token of " + correction.caller());
  }

  private void rejection(RejectedReport report) {
    add(
        report.lastAt(),
        "REPORT_REJECTED",
        report.kind()
            + " report"
            + suffix(" ", report.reference())
            + " rejected: "
            + report.detail(),
        null,
        "rejected report "
            + report.id()
            + ", HTTP "
            + report.status()
            + ", attempts: "
            + report.attempts());
  }

  private void loss(OrderRecords.Loss loss) {
    String event = "the " + origins.of(loss.eventId(), loss.type()).kind() + " event";
    if (loss.recoveredAt() == null) {
      add(
          loss.statusAt(),
          "MISSING",
          event + " was published but is missing",
          loss.eventId(),
          null);
    } else {
      add(
          loss.recoveredAt(),
          "RECOVERED",
          event + " was missing and was recovered from order-service",
          loss.eventId(),
          null);
    }
  }

  private void email(StoredEmail email) {
    UUID id = email.eventId();
    String name =
        (email.copyOf() == null ? "" : "shop's copy of the ")
            + origins.of(id, email.type()).kind()
            + " email";
    if (email.resentAt() != null) {
      add(
          email.resentAt(),
          "SENT_AGAIN",
          email.operator()
              + " resent the "
              + name
              + " to "
              + email.recipient()
              + ": "
              + email.reason(),
          id,
          null);
    } else if (email.copyOf() == null) {
      add(
          email.publishedAt(),
          "PUBLISHED",
          "published to Kafka",
          id,
          "partition " + email.originPartition() + ", offset " + email.originOffset());
      add(email.receivedAt(), "RECEIVED", "received by notification-service", id, null);
    }
    add(
        email.sentAt(),
        "ACCEPTED",
        name + " accepted by the provider",
        id,
        ("".equals(email.messageId()) ? "no message id" : "message " + email.messageId())
            + suffix(", provider ", email.provider()));
    add(email.erasedAt(), "ERASED", name + " not sent: the customer was erased", id, null);
  }

  private void attempt(OrderRecords.Attempt attempt) {
    String text =
        "attempt "
            + attempt.number()
            + " failed: "
            + attempt.detail()
            + (attempt.outcomeUnknown() ? " (outcome unknown)" : "");
    add(
        attempt.at(),
        "FAILED",
        text,
        attempt.eventId(),
        attempt.provider() == null ? null : "provider " + attempt.provider());
  }

  private void report(OrderRecords.Report report, OrderRecords records) {
    UUID id = report.eventId();
    Instant at = notBeforeAcceptance(report.at(), id, records);
    String detail = suffix(": ", report.detail());
    String text = report.kind().toLowerCase(Locale.ROOT) + detail;
    switch (report.kind()) {
      case "ACCEPTED" -> {} // the email has that step already
      case "FAILED" -> add(at, "NOT_SENT", "not delivered" + detail, id, null);
      default -> add(at, report.kind(), text, id, null);
    }
    if (report.evidence()) {
      add(
          notBeforeAcceptance(report.receivedAt(), id, records),
          "CONFIRMED",
          "marked sent on the provider's evidence (" + text + ")",
          id,
          null);
    }
  }

  private void deadLetter(DeadLetter deadLetter, OrderRecords records) {
    if (deadLetter.cause() == Cause.WITHDRAWN) {
      return; // the operator's discard is its only step
    }
    Instant at =
        deadLetter.cause().isReported() && deadLetter.eventId() != null
            ? notBeforeAcceptance(deadLetter.lastFailedAt(), deadLetter.eventId(), records)
            : deadLetter.lastFailedAt();
    add(
        at,
        "GIVEN_UP",
        "dead letter " + deadLetter.id() + ", " + deadLetter.cause() + ": " + deadLetter.detail(),
        deadLetter.eventId(),
        null);
  }

  /** Reports carry the provider's time, which may be earlier than its response arrived here. */
  private static Instant notBeforeAcceptance(Instant at, UUID email, OrderRecords records) {
    return records.email(email).map(StoredEmail::sentAt).filter(at::isBefore).orElse(at);
  }

  private void action(OrderRecords.Action action) {
    String text =
        action.operator()
            + (action.discard() ? " discarded" : " replayed")
            + " dead letter "
            + action.deadLetterId();
    add(action.at(), "OPERATED", text + suffix(": ", action.reason()), action.eventId(), null);
  }

  private void add(
      @Nullable Instant at,
      String step,
      String text,
      @Nullable UUID email,
      @Nullable String detail) {
    if (at != null) {
      steps.add(new Step(at, step, text, email, detail));
    }
  }

  private static String suffix(String separator, @Nullable String text) {
    return text == null ? "" : separator + text;
  }
}
