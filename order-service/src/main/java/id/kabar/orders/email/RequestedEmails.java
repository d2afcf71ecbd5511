package id.kabar.orders.email;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.SecretBodies;
import id.kabar.orders.attachment.Attachments;
import id.kabar.orders.intake.origin.Origin;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.intake.recovery.RepeatedChanges;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderRejection;
import id.kabar.orders.order.OrderSelector;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.order.Recorded;
import id.kabar.orders.order.VisibleOrders;
import id.kabar.orders.order.history.EventPublisher;
import id.kabar.orders.order.history.EventPublisher.NewEvent;
import id.kabar.orders.order.history.OrderEvents;
import id.kabar.orders.order.request.Warnings;
import id.kabar.orders.values.customer.EmailAddress;
import jakarta.persistence.EntityManager;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.hibernate.Session;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.ErrorResponseException;

/**
 * Records emails, their files and their events once per kind and key, in one transaction.
 *
 * <p>A rejection precedes any change and does not roll back: under an Idempotency-Key, the
 * surrounding transaction stores it as the response.
 */
@Service
@Transactional(noRollbackFor = {OrderRejection.class, ErrorResponseException.class})
public class RequestedEmails {

  private static final InvalidField ERASED =
      new InvalidField("to", "was erased at the customer's request, so no email is sent");

  private static final InvalidField REDIRECTED =
      new InvalidField(
          "to",
          "was replaced by a correction, so this order's emails go to its current address; an email without orderNumber reaches the old one");

  private static final InvalidField EXPIRED =
      new InvalidField(
          "expiresAt",
          "has passed, so no email is sent; check its time zone, or for a secret without it, the row's created_at");
  private static final InvalidField UNPAID =
      new InvalidField(
          "kind",
          "is receipt, so the email confirms a payment, but the order is not paid; report the payment instead, or use another kind");
  private static final InvalidField SECRET_REPEATED =
      new InvalidField(
          "key",
          "already belongs to a secret email, so nothing was changed or sent again; each link or code needs a new key");
  private static final String UNCHANGED =
      "must be the same as in the first request with this kind and key; nothing was changed or sent again, so use a new key for another email";

  /**
   * A valid request for an email.
   *
   * @param repairs the response lists them before its own warnings
   */
  public record Request(SendEmail email, Origin origin, List<InvalidField> repairs) {}

  private final EmailRequests emails;
  private final EntityManager entities;
  private final VisibleOrders orders;
  private final OrderEvents events;
  private final EventPublisher publisher;
  private final Attachments attachments;
  private final EmailSettings settings;
  private final RepeatedChanges repeatedChanges;
  private final Clock clock;

  RequestedEmails(
      EmailRequests emails,
      EntityManager entities,
      VisibleOrders orders,
      OrderEvents events,
      EventPublisher publisher,
      Attachments attachments,
      EmailSettings settings,
      RepeatedChanges repeatedChanges,
      Clock clock) {
    this.emails = emails;
    this.entities = entities;
    this.orders = orders;
    this.events = events;
    this.publisher = publisher;
    this.attachments = attachments;
    this.settings = settings;
    this.repeatedChanges = repeatedChanges;
    this.clock = clock;
  }

  /** Records one email. */
  public Recorded<AcceptedEmail> request(
      SendEmail email, Origin origin, List<InvalidField> repairs) {
    return requestAll(List.of(new Request(email, origin, repairs))).getFirst();
  }

  /**
   * Returns the results in the order of the requests, whose keys must differ. The inserts are
   * batches. If one of several requests is rejected, the caller must roll back.
   */
  public List<Recorded<AcceptedEmail>> requestAll(List<Request> requests) {
    List<EmailRequests.LockedKey> keys =
        emails.lockKeys(
            requests.stream().map(it -> it.email().kindName()).toArray(String[]::new),
            requests.stream().map(it -> it.email().key()).toArray(String[]::new));
    entities.unwrap(Session.class).setJdbcBatchSize(requests.size());
    List<Recorded<AcceptedEmail>> results = new ArrayList<>();
    List<NewEvent> newEvents = new ArrayList<>();
    for (int i = 0; i < requests.size(); i++) {
      results.add(createOrRepeat(requests.get(i), keys.get(i), newEvents));
    }
    publisher.append(newEvents);
    requests.forEach(this::expireIfSecretRow);
    return results;
  }

  private Recorded<AcceptedEmail> createOrRepeat(
      Request given, EmailRequests.LockedKey key, List<NewEvent> newEvents) {
    SendEmail request = given.email();
    UUID namespace = key.namespace();
    List<InvalidField> warnings = new ArrayList<>(given.repairs());
    Optional<EmailRequest> stored =
        key.taken() ? emails.findByKindAndKey(request.kindName(), request.key()) : Optional.empty();
    Recorded<AcceptedEmail> result =
        stored.isPresent()
            ? repeat(stored.get(), request, namespace, warnings)
            : new Recorded<>(create(request, given.origin(), namespace, warnings, newEvents), true);
    return result.withEvent(result.value().eventId());
  }

  /** Records when a row with a secret must lose its payload. */
  private void expireIfSecretRow(Request request) {
    if (request.email().isSecret() && request.origin() instanceof RowOrigin row) {
      emails.addSecretRow(row.key().stored(), secretExpiry(request.email(), row, clock.instant()));
    }
  }

  private AcceptedEmail create(
      SendEmail request,
      Origin origin,
      UUID namespace,
      List<InvalidField> warnings,
      List<NewEvent> newEvents) {
    Order order =
        request.orderNumber() == null
            ? null
            : orders.lock(new OrderSelector(null, request.orderNumber(), null));
    if (order != null) {
      Mismatch.requireNone(
          Mismatch.Subject.CUSTOMER,
          "The email does not belong to order " + order.id(),
          order.compareBrand(request.brandName()));
    }
    var email =
        new EmailRequest(request, order, namespace, clock.instant().truncatedTo(ChronoUnit.MICROS));
    if (origin instanceof RowOrigin row && row.recovered()) {
      email.restoreIds(request, row, order, namespace, repeatedChanges);
    } else {
      request.requireUndamaged();
    }
    if (request.isSecret()) {
      email.keepSecretUntil(secretExpiry(request, origin, email.createdAt));
    }
    if (order != null) {
      email.joinOrder(order, events.advance(order, email.eventId, email.createdAt));
    }
    warnAboutRecipient(email, request, order, warnings);
    if (order != null
        && order.status() != OrderStatus.PAID
        && email.kind.equals("receipt")
        && email.content() instanceof Content.Template) {
      warnings.add(UNPAID);
    }
    boolean expired = email.isExpired(email.createdAt);
    if (expired) {
      warnings.add(EXPIRED);
    }
    emails.save(email);
    newEvents.add(
        new NewEvent(
            email.toEvent(order),
            origin,
            (email.isErased(order) || (request.isSecret() && expired))
                ? null
                : request.content(
                    settings.showPrivateSubjects(),
                    erasedFrom(order).or(it -> email.wasReaddressedFrom(it, request, namespace)))));
    return AcceptedEmail.of(email, order, warnings);
  }

  /** After a restore, the order may lack an erased address that only a lost correction had. */
  private Predicate<EmailAddress> erasedFrom(@Nullable Order order) {
    var repeatedErasures = SingletonSupplier.of(repeatedChanges::erasedAsFormer);
    return address ->
        order != null
            && (order.addresses().contains(address)
                ? order.addresses().hasErased(address)
                : repeatedErasures.obtain().test(address));
  }

  private static void warnAboutRecipient(
      EmailRequest email, SendEmail request, @Nullable Order order, List<InvalidField> warnings) {
    if (email.isErased(order)) {
      warnings.add(ERASED);
    } else if (email.isRedirected(request, order)) {
      warnings.add(REDIRECTED);
    }
    EmailAddress customer = order == null ? request.concerns() : order.customerEmail();
    warnings.addAll(Warnings.ofIdentifier("key", request.key(), request.to(), customer));
    warnings.addAll(
        Warnings.ofIdentifier("reference", request.reference(), request.to(), customer));
  }

  /** No secret is kept for longer than other data. */
  private Instant secretExpiry(SendEmail request, Origin origin, Instant now) {
    Instant createdAt = requireNonNullElse(origin.timeOf(null), now);
    return Collections.min(
        List.of(
            SecretBodies.expiry(request.expiresAt(), createdAt), now.plus(settings.retention())));
  }

  private Recorded<AcceptedEmail> repeat(
      EmailRequest email, SendEmail request, UUID namespace, List<InvalidField> warnings) {
    Order order = email.orderId == null ? null : orders.find(email.orderId);
    email.requireSameAs(request, order, namespace);
    warnAboutRecipient(email, request, order, warnings);
    boolean message = email.content() instanceof Content.Message;
    boolean secret = email.visibility() == Visibility.SECRET;
    // A mailer writes each message again, with other times and links, so that is no mistake.
    if (email.isErased(order) || (message && request.message() != null)) {
      return new Recorded<>(AcceptedEmail.of(email, order, warnings), false);
    }
    if (secret || message) { // a comparison would confirm a guessed code
      warnings.add(secret ? SECRET_REPEATED : new InvalidField("message", UNCHANGED));
      return new Recorded<>(AcceptedEmail.of(email, order, warnings), false);
    }
    email
        .differencesFrom(request)
        .forEach(field -> warnings.add(new InvalidField(field, UNCHANGED)));
    boolean otherFiles =
        attachments.warningUnlessStored(email.eventId, request.attachments(), false) != null;
    if (otherFiles) {
      warnings.add(new InvalidField("attachments", UNCHANGED));
    }
    return new Recorded<>(
        AcceptedEmail.of(email, order, warnings), false, otherFiles ? UNCHANGED : null);
  }

  /** Records where support sends an email again. Returns false if there is no such email. */
  boolean addRecipient(UUID id, EmailAddress to) {
    EmailRequest email = emails.findByIdOrEventId(id).orElse(null);
    if (email == null) {
      return false;
    }
    if (email.visibility().isConfidential()) {
      throw new InvalidRequest(
          "This email is secret or private, and never goes to another address.");
    }
    if (email.goesToCustomer() && !orders.find(requireNonNull(email.orderId)).isErased()) {
      throw new InvalidRequest(
          "This email goes to its order's customer. Correct the order's address with POST /corrections.");
    }
    if (emails.redirect(email.id, to.value()) == 0) {
      throw !email.goesToCustomer() && email.dataExpiredAt(null) != null
          ? Problem.CUSTOMER_DATA_EXPIRED.exception(
              "The data of email " + id + " has expired, so it cannot get another recipient.")
          : Problem.CUSTOMER_ERASED.exception(
              "Email " + id + " was erased, so it cannot get another recipient.");
    }
    return true;
  }
}
