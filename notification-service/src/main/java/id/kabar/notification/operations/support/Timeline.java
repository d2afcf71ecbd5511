package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.event.EventTypes;
import id.kabar.notification.operations.support.list.Labels;
import id.kabar.notification.operations.support.list.OpenReport;
import id.kabar.notification.orderservice.Order;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.RejectedReport;
import id.kabar.notification.provider.bounces.MailboxAction;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.OrderRecords;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.StoredEmail;
import id.kabar.notification.store.Cause;
import id.kabar.notification.store.FailureReason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Words the facts about an order as steps. Steps with the same time keep the order they are added
 * in.
 */
final class Timeline {

  private final EmailOrigins origins;
  private final boolean causes;
  private final List<Step> steps = new ArrayList<>();

  private Timeline(EmailOrigins origins, boolean causes) {
    this.origins = origins;
    this.causes = causes;
  }

  /**
   * Builds the steps; {@code order} is null for a standalone email, and while order-service is
   * unavailable.
   *
   * @param causes whether to include texts that may name an exception, a path or a setting
   */
  static List<Step> of(
      @Nullable Order order,
      OrderActivity activity,
      OrderRecords records,
      EmailOrigins origins,
      List<EmailFacts> emails,
      boolean causes) {
    var timeline = new Timeline(origins, causes);
    if (order != null) {
      timeline.steps.addAll(OrderSteps.of(order, activity));
    }
    timeline.events(activity.events(), records);
    activity.corrections().forEach(timeline::correction);
    activity.rejectedReports().forEach(timeline::rejection);
    records.losses().forEach(timeline::loss);
    emails.forEach(timeline::email);
    records.attempts().forEach(timeline::attempt);
    records.reports().forEach(report -> timeline.report(report, records));
    records.deadLetters().forEach(deadLetter -> timeline.deadLetter(deadLetter, records));
    records.actions().forEach(action -> timeline.action(action, records, emails));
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
      boolean payment = event.type().equals(EventTypes.RECEIPT);
      event(payment ? event.happenedAt() : event.occurredAt(), event.type(), id, origins.of(event));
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
    if (type.equals(EventTypes.RECEIPT)) {
      add(at, "PAID", "paid", id, null, "Order paid");
    } else if (EventTypes.isRequested(type)) {
      add(at, "REQUESTED", nameOf(origin.kind()) + " requested", id, null, "Requested by the shop");
    } else {
      add(at, "EVENT", origin.kind() + " recorded", id, type, "Received from the shop");
    }
  }

  static String nameOf(@Nullable String kind) {
    return "message".equals(kind) ? "message" : kind + " email";
  }

  private void correction(OrderActivity.Correction correction) {
    String actor = requireNonNullElse(correction.requestedBy(), "the shop");
    add(
        correction.correctedAt(),
        "ADDRESS_CORRECTED",
        actor + " corrected the address" + suffix(": ", correction.reason()),
        null,
        correction.caller() == null ? null : "token of " + correction.caller(),
        "Address corrected by " + actor,
        correction.requestedBy());
  }

  private void rejection(RejectedReport report) {
    add(
        report.lastAt(),
        "REPORT_REJECTED",
        report.kind()
            + " request"
            + suffix(" ", report.reference())
            + " rejected"
            + cause(report.detail()),
        null,
        "rejection "
            + report.id()
            + ", HTTP "
            + report.status()
            + ", attempts: "
            + report.attempts(),
        "Kabar rejected a request. " + OpenReport.summary(report));
  }

  private void loss(OrderRecords.Loss loss) {
    String event = "the " + origins.of(loss.eventId(), loss.type()).kind() + " event";
    if (loss.recoveredAt() == null) {
      add(
          loss.statusAt(),
          "MISSING",
          event + " was published but is missing",
          loss.eventId(),
          null,
          "Lost before it was queued");
    } else {
      add(
          loss.recoveredAt(),
          "RECOVERED",
          event + " was missing and was recovered from order-service",
          loss.eventId(),
          null,
          "Recovered after it was lost");
    }
  }

  private void email(EmailFacts facts) {
    StoredEmail email = facts.stored();
    if (email == null) {
      return;
    }
    UUID id = email.eventId();
    String name =
        (email.copyOf() == null ? "" : "shop's copy of the ")
            + nameOf(origins.of(id, email.type()).kind());
    if (email.resentAt() != null) {
      String to = suffix(" to ", facts.resentTo());
      add(
          email.resentAt(),
          "SENT_AGAIN",
          email.operator()
              + " resent the "
              + name
              + to
              + suffix(": ", origins.shownReason(id, email.reason())),
          id,
          null,
          "Sent again" + to + " by " + email.operator(),
          email.operator());
    } else if (email.copyOf() == null) {
      add(
          email.publishedAt(),
          "PUBLISHED",
          "published to Kafka",
          id,
          "partition " + email.originPartition() + ", offset " + email.originOffset(),
          null);
      add(email.receivedAt(), "RECEIVED", "received by notification-service", id, null, "Queued");
    }
    add(
        email.confirmedBy() == null ? email.sentAt() : null, // the provider has not confirmed it
        "ACCEPTED",
        name + " accepted by the provider",
        id,
        ("".equals(email.messageId()) ? "no message id" : "message " + email.messageId())
            + suffix(", provider ", email.provider()),
        "Accepted by the email provider");
    for (String warning : requireNonNullElse(email.warnings(), "").lines().toList()) {
      String plain =
          causes ? "Warning: " + warning : "Sent with a warning that an operator can read";
      add(email.sentAt(), "WARNING", "warning" + cause(warning), id, null, plain);
    }
    if (email.senderReplaced()) {
      String text = "sender replaced: the shop's application used an address that is not allowed";
      String fix = "to keep it, an operator adds it to email.allowed-senders";
      add(email.sentAt(), "SENDER_REPLACED", text, id, causes ? fix : null, null);
    }
    add(email.expiredAt(), "EXPIRED", name + " expired", id, null, "Expired");
    add(
        email.erasedAt(),
        "ERASED",
        name + " closed: the customer was erased",
        id,
        null,
        "Closed, because the customer's data was erased");
  }

  private void attempt(OrderRecords.Attempt attempt) {
    Situation situation = attempt.situation();
    String text =
        "attempt "
            + attempt.number()
            + (situation == Situation.OUTCOME_UNKNOWN ? ", outcome unknown" : " failed")
            + reply(attempt.cause(), attempt.detail());
    add(
        attempt.at(),
        "FAILED",
        text,
        attempt.eventId(),
        attempt.provider() == null ? null : "provider " + attempt.provider(),
        attempt.reason() == FailureReason.RECORD_LOST
            ? "Withheld, because a restore or restart may have lost the record of sending it"
            : plain(situation == Situation.UNDELIVERED ? Situation.FAILED : situation));
  }

  private static String plain(Situation failure) {
    return switch (failure) {
      case ADDRESS_UNKNOWN -> "Not delivered: the address does not exist";
      case MAILBOX_FULL -> "Not delivered: the mailbox is full";
      case SUPPRESSED -> "Not delivered: the email provider does not send to this address";
      case BLOCKED -> "Not delivered: a filter blocked it";
      case OUTCOME_UNKNOWN -> "The email provider did not confirm it; it may have arrived";
      case FAILED -> "An attempt to send it failed";
      default -> Labels.of(failure);
    };
  }

  private static @Nullable String plain(OrderRecords.Report report) {
    String detail = requireNonNullElse(report.detail(), "");
    return switch (report.kind()) {
      case "DELAYED" ->
          MailboxAction.DELAYED.isOfReport(report.id())
              ? "Delayed; it may have arrived since"
              : "Delayed; the email provider keeps trying";
      case "DELIVERED" -> "Delivered";
      case "BOUNCED" -> plain(Situation.ofFailure(Cause.BOUNCED, detail));
      case "FAILED" -> plain(Situation.ofFailure(Cause.NOT_SENT_BY_PROVIDER, detail));
      case "COMPLAINED" -> "Marked as spam by the recipient";
      default -> null;
    };
  }

  private void report(OrderRecords.Report report, OrderRecords records) {
    UUID id = report.eventId();
    Instant at = notBeforeAcceptance(report.at(), id, records);
    String detail = suffix(": ", report.detail());
    String text = report.kind().toLowerCase(Locale.ROOT) + detail;
    switch (report.kind()) {
      case "ACCEPTED" -> { // the email has the step of its acceptance already
        if (MailboxAction.FORWARDED.isOfReport(report.id())) {
          String plain = "Failed, possibly only at an address to which it was forwarded";
          add(at, "FORWARDED", "bounce message" + detail, id, null, plain);
        }
      }
      case "FAILED" -> add(at, "NOT_SENT", "not delivered" + detail, id, null, plain(report));
      default -> add(at, report.kind(), text, id, null, plain(report));
    }
    if (report.evidence()) {
      add(
          notBeforeAcceptance(report.receivedAt(), id, records),
          "CONFIRMED",
          "marked sent on the provider's evidence (" + text + ")",
          id,
          null,
          "The email provider confirmed that it had the email");
    }
  }

  private void deadLetter(DeadLetter deadLetter, OrderRecords records) {
    if (deadLetter.cause() == Cause.WITHDRAWN) {
      return; // the discard or the expiry is its only step
    }
    Instant at =
        deadLetter.cause().isReported() && deadLetter.eventId() != null
            ? notBeforeAcceptance(deadLetter.lastFailedAt(), deadLetter.eventId(), records)
            : deadLetter.lastFailedAt();
    add(
        at,
        "GIVEN_UP",
        "dead letter "
            + deadLetter.id()
            + ", "
            + deadLetter.cause()
            + reply(deadLetter.cause(), deadLetter.detail()),
        deadLetter.eventId(),
        null,
        plain(deadLetter));
  }

  /** Null if the step of a report says it all. */
  private static @Nullable String plain(DeadLetter deadLetter) {
    if (deadLetter.cause().isReported()) {
      return null;
    }
    if (deadLetter.cause() == Cause.OUTCOME_UNKNOWN) {
      return "Not repeated automatically, because it may have arrived";
    }
    if (deadLetter.reason() == FailureReason.ADDRESS_IN_DOUBT) {
      return "Withheld, because its address is in doubt";
    }
    if (deadLetter.waitsForTemplates()) {
      return "Waiting for its templates";
    }
    return switch (deadLetter.nextActor()) {
      case KABAR -> "Set aside for a later attempt";
      case PERSON -> "Kabar stopped trying";
      case NOBODY -> "Set aside"; // the next step says who ended the wait
    };
  }

  /** Reports carry the provider's time, which may be earlier than its response arrived here. */
  private static Instant notBeforeAcceptance(Instant at, UUID email, OrderRecords records) {
    return records.email(email).map(StoredEmail::sentAt).filter(at::isBefore).orElse(at);
  }

  private void action(OrderRecords.Action action, OrderRecords records, List<EmailFacts> emails) {
    String by = action.operator();
    String reason = suffix(": ", origins.shownReason(action.eventId(), action.reason()));
    if (action.action().equals("ARRIVED")) {
      add(
          action.at(),
          "ARRIVED",
          by + " confirmed that it arrived" + reason,
          action.eventId(),
          null,
          "Confirmed as arrived by " + by,
          by);
      return;
    }
    boolean discard = action.action().equals("DISCARD");
    if (discard
        && records.emails().stream().anyMatch(each -> action.at().equals(each.expiredAt()))) {
      return; // the expiry has a step of its own
    }
    // A resend discards what it replaces in the same transaction, and has a step of its own.
    boolean byResend =
        records.emails().stream().anyMatch(each -> action.at().equals(each.resentAt()));
    boolean handled =
        emails.stream()
            .anyMatch(it -> it.wasHandled() && Objects.equals(it.id(), action.eventId()));
    String closedBy = handled ? "Marked as handled by " : "Discarded by ";
    boolean automatic = action.action().equals("REDRIVE");
    String plain =
        automatic ? "Retried automatically" : (discard ? closedBy : "Sent again by ") + by;
    add(
        action.at(),
        "OPERATED",
        by
            + (discard ? " discarded" : " replayed")
            + " dead letter "
            + action.deadLetterId()
            + reason,
        action.eventId(),
        null,
        byResend ? null : plain,
        automatic ? null : by);
  }

  private void add(
      @Nullable Instant at,
      String step,
      String text,
      @Nullable UUID email,
      @Nullable String detail,
      @Nullable String plain) {
    add(at, step, text, email, detail, plain, null);
  }

  private void add(
      @Nullable Instant at,
      String step,
      String text,
      @Nullable UUID email,
      @Nullable String detail,
      @Nullable String plain,
      @Nullable String by) {
    if (at != null) {
      steps.add(new Step(at, step, text, email, detail, plain, by));
    }
  }

  /** Every role gets what the provider has said about the recipient. */
  private String reply(Cause cause, String detail) {
    Situation meaning = Situation.ofFailure(cause, detail);
    return cause.isReported() || (meaning.isRejection() && meaning != Situation.UNDELIVERED)
        ? ": " + detail
        : cause(detail);
  }

  private String cause(String text) {
    return causes ? ": " + text : "";
  }

  private static String suffix(String separator, @Nullable String text) {
    return text == null ? "" : separator + text;
  }
}
