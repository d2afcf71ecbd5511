package id.kabar.notification.support;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import id.kabar.notification.content.EmailKinds;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.event.Envelope;
import id.kabar.notification.kafka.NewEmails;
import id.kabar.notification.ledger.PossiblySentEmails;
import id.kabar.notification.operator.MaskedAddress;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderActivity;
import id.kabar.notification.orderservice.OrderEvent;
import id.kabar.notification.orderservice.OrderLookupFailed;
import id.kabar.notification.orderservice.OrderService;
import id.kabar.notification.redelivery.Resender;
import id.kabar.operators.StoredAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import tools.jackson.databind.json.JsonMapper;

/** Sends one email again, under a new id, from the complete event in order-service. */
@Component
class Resends implements Resender {

  private static final Logger log = LoggerFactory.getLogger(Resends.class);

  /** An event that has not arrived after this time is not expected any more. */
  private static final Duration LATEST_ARRIVAL = Duration.ofDays(7);

  /** Recorded where a reason is optional. */
  static final String NO_REASON = "no reason given";

  private final OrderService orders;
  private final HistoryQueries queries;
  private final ResendLimits limits;
  private final EmailKinds kinds;
  private final NewEmails emails;
  private final ResendQueue queue;
  private final PossiblySentEmails possiblySent;
  private final TransactionTemplate transaction;
  private final Clock clock;

  Resends(
      OrderService orders,
      HistoryQueries queries,
      ResendLimits limits,
      EmailKinds kinds,
      NewEmails emails,
      ResendQueue queue,
      PossiblySentEmails possiblySent,
      TransactionTemplate transaction,
      Clock clock) {
    this.orders = orders;
    this.queries = queries;
    this.limits = limits;
    this.kinds = kinds;
    this.emails = emails;
    this.queue = queue;
    this.possiblySent = possiblySent;
    this.transaction = transaction;
    this.clock = clock;
  }

  void send(HistorySubject subject, ResendRequest request, String operator) {
    UUID order = subject.aggregateId();
    UUID email = subject.selected(request.email());
    String reason = Problems.reason(request.reason());
    UUID key = request.key() == null ? UUID.randomUUID() : request.key();
    List<OrderEvent> events = activityOf(order).events();
    OrderEvent event = email == null ? payment(events) : eventOf(email, order, events);
    requireNotErased(event);
    String recipient =
        request.to() == null || request.to().isBlank()
            ? event.recipient()
            : TypedAddress.read(request.to());
    List<AttachmentSummary> attachments = orders.attachments(event);
    transaction.executeWithoutResult(
        _ -> {
          queue.lock(order);
          OrderRecords records = queries.of(order, events);
          if (records.hasResend(event, key)) {
            return;
          }
          limits.requireUnusedKey(key);
          ExpiredContent.requireData(event);
          ExpiredContent.requireAttachments(event, attachments);
          requireFinished(event, records);
          limits.requireCapacity(order, records.emailsAbout(event));
          enqueue(order, event, records, key, recipient, operator, reason);
        });
  }

  static void requireNotErased(OrderEvent event) {
    if (event.recipient().equals(OrderService.ERASED)) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "customer-erased",
          "The customer was erased, so no email can be sent.");
    }
  }

  /** The resend limits do not apply: each dead letter allows one replay. */
  @Override
  public boolean replay(DeadLetter deadLetter, String operator, @Nullable String reason) {
    UUID order = Objects.requireNonNull(deadLetter.orderId());
    UUID failed = Objects.requireNonNull(deadLetter.eventId());
    List<OrderEvent> events = eventsOrNone(order);
    return transaction.execute(
        _ -> {
          queue.lock(order);
          OrderRecords records = queries.of(order, events);
          OrderEvent event =
              records
                  .email(failed)
                  .filter(email -> email.copyOf() == null && !records.isRedirected(email))
                  .flatMap(email -> events.stream().filter(email::isAbout).findFirst())
                  .orElse(null);
          if (event == null || event.recipient().equals(OrderService.ERASED)) {
            return false;
          }
          if (records
              .deadLetterOf(failed)
              .filter(now -> now.isUnresolved() && !now.wasResent())
              .isPresent()) {
            // A restore may have undone an earlier replay, which had the same id.
            possiblySent.remember(replayKey(failed), deadLetter.firstFailedAt());
            String why = reason == null ? "replay of dead letter " + deadLetter.id() : reason;
            enqueue(order, event, records, replayKey(failed), event.recipient(), operator, why);
          }
          return true;
        });
  }

  /** An order that no longer exists must not stop the other dead letters of a replay. */
  private List<OrderEvent> eventsOrNone(UUID order) {
    try {
      return activityOf(order).events();
    } catch (OrderLookupFailed e) {
      if (e.isPermanent()) {
        return List.of();
      }
      throw Problems.of(
          HttpStatus.SERVICE_UNAVAILABLE,
          "order-service-unavailable",
          String.valueOf(e.getMessage()));
    }
  }

  /** The id of the resend that a replay of this email causes. */
  static UUID replayKey(UUID failed) {
    return UUID.nameUUIDFromBytes(("replay:" + failed).getBytes(UTF_8));
  }

  /** Queues a resend without any check. The caller holds {@link ResendQueue#lock}. */
  void enqueue(
      UUID order,
      OrderEvent event,
      OrderRecords records,
      UUID key,
      String recipient,
      String operator,
      String reason) {
    UUID original =
        records.emailsAbout(event).stream()
            .filter(each -> each.resentAt() == null)
            .map(StoredEmail::eventId)
            .findFirst()
            .orElse(event.eventId());
    String type = EmailKinds.qualifiedType(event.type(), event.kind());
    var source =
        new Envelope(
            original == null ? key : original,
            order,
            type,
            JsonMapper.shared().writeValueAsBytes(event.data()));
    queue.resend(
        new Resend(
            emails.resend(kinds.forResend(source, key, recipient)),
            original,
            operator,
            reason,
            MaskedAddress.of(recipient),
            !StoredAddress.fold(recipient).equals(StoredAddress.fold(event.recipient())),
            superseded(event, records)));
    log.info("Operator {} resent the {} email of {}", operator, kinds.nameOf(type), order);
  }

  /** Returns the request attachments by event id. */
  Map<UUID, List<AttachmentSummary>> attachmentsOf(List<OrderEvent> events) {
    return events.stream()
        .filter(event -> event.eventId() != null)
        .collect(toMap(OrderEvent::eventId, orders::attachments));
  }

  OrderActivity activityOf(UUID order) {
    try {
      return orders.activity(order);
    } catch (OrderLookupFailed e) {
      if (!e.isPermanent()) {
        throw e;
      }
      orders.order(order); // throws if the order is missing, rather than the route
      throw Problems.of(
          HttpStatus.SERVICE_UNAVAILABLE,
          "order-service-unavailable",
          "Sending an email again requires order-service 0.2.0 or later. Retry after its upgrade.");
    }
  }

  private static OrderEvent payment(List<OrderEvent> events) {
    return events.stream()
        .filter(each -> each.type().equals(EmailKinds.RECEIPT_TYPE))
        .findFirst()
        .orElseThrow(
            () ->
                Problems.of(
                    HttpStatus.CONFLICT,
                    "not-paid",
                    "The order has no receipt to resend: it is not paid, or was recorded without one. Name another email of it."));
  }

  private OrderEvent eventOf(UUID email, UUID order, List<OrderEvent> events) {
    OrderRecords records = queries.of(order, events);
    if (records.email(email).map(StoredEmail::copyOf).isPresent()) {
      throw Problems.badRequest(
          "email: the shop's copy cannot be resent; replay its dead letter if it failed");
    }
    return records.requireEventOf(email, events);
  }

  /** The customer would get two emails if an earlier one could still be sent. */
  void requireFinished(OrderEvent event, OrderRecords records) {
    List<StoredEmail> earlier = records.emailsAbout(event);
    if (earlier.isEmpty() && records.isMissing(event)) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "event-missing",
          "This email's event was lost. Reconciliation recovers it automatically, so sending it again would cause a duplicate. If it stays missing, `kabar reconcile` shows why.");
    }
    boolean expected =
        earlier.isEmpty()
            && records.unreadable(event).findAny().isEmpty()
            && !event.state().equals("DISCARDED")
            && event.occurredAt().plus(LATEST_ARRIVAL).isAfter(clock.instant());
    if (expected
        || event.waitsFor() != null
        || earlier.stream().anyMatch(each -> each.dueAt() != null)) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "email-under-way",
          "This email is still pending. Its history shows what it is waiting for.");
    }
  }

  /** If the resend fails too, it gets a dead letter of its own. */
  private static List<Long> superseded(OrderEvent event, OrderRecords records) {
    return Stream.concat(
            records.emailsAbout(event).stream()
                .flatMap(each -> records.deadLetterOf(each.eventId()).stream()),
            records.unreadable(event))
        .map(DeadLetter::id)
        .toList();
  }
}
