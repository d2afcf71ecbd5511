package id.kabar.orders.email;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.event.Addressee;
import id.kabar.orders.event.EmailRequested;
import id.kabar.orders.event.EventIds;
import id.kabar.orders.event.EventPosition;
import id.kabar.orders.event.OrderSnapshot;
import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.intake.recovery.RepeatedChanges;
import id.kabar.orders.order.Mismatch;
import id.kabar.orders.order.Order;
import id.kabar.orders.order.OrderStatus;
import id.kabar.orders.order.PastEvents;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.DataColumn;
import id.kabar.orders.values.receipt.Details;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.hibernate.annotations.ColumnTransformer;
import org.hibernate.annotations.Immutable;
import org.jspecify.annotations.Nullable;
import org.springframework.data.domain.Persistable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * A requested email. It detects repeated requests, and its event can be rebuilt from it. Only
 * expiry and erasure change the row. A method that takes an order expects this email's, or null for
 * a standalone email.
 */
@Entity
@Immutable
class EmailRequest implements Persistable<UUID> {

  /** 1.5 equals 1.50, because the column does not keep every number's spelling. */
  private static final Comparator<JsonNode> BY_VALUE =
      (a, b) ->
          (a.isNumber() && b.isNumber())
              ? a.decimalValue().compareTo(b.decimalValue())
              : a.equals(b) ? 0 : 1;

  @Id UUID id;
  UUID eventId;
  String kind;
  String key;
  @Nullable UUID orderId;
  private @Nullable String recipient; // null: the order's customer, so that corrections apply
  @Nullable String locale;
  private @Nullable String brand; // null: that of the order

  @Convert(converter = DataColumn.class)
  @ColumnTransformer(write = "cast(? as json)")
  @Nullable JsonNode data;

  @Convert(converter = DataColumn.class)
  @ColumnTransformer(write = "cast(? as json)")
  private @Nullable JsonNode secretData;

  private boolean message;

  @Column(name = "private")
  private boolean isPrivate;

  @Nullable String reference;
  @Nullable String concerns; // the customer whom an email to staff is about
  boolean ccOrBcc;
  private boolean secret;
  @Nullable Instant expiresAt;
  private boolean dataExpired;
  private @Nullable Instant dataExpiredAt; // of its own recipient
  private boolean orderPaid; // not derived from times, because the clocks of instances differ
  private int sequence = 1;
  private @Nullable UUID previousEventId;
  private @Nullable Instant previousEventAt;
  Instant createdAt;

  @SuppressWarnings("NullAway.Init") // Hibernate sets the fields
  protected EmailRequest() {}

  /**
   * A request that a failover lost gets the same ids when the shop repeats it, even if a correction
   * was lost too. A lost key that the shop reuses for another recipient or order gets other ids.
   *
   * @param namespace distinguishes this installation's ids
   */
  EmailRequest(SendEmail request, @Nullable Order order, UUID namespace, Instant now) {
    this.kind = request.kindName();
    this.key = request.key();
    String mailbox =
        request.to() == null
            ? requireNonNull(order).addresses().firstMailbox()
            : request.to().mailbox();
    takeIds(idsOf(request, mailbox, namespace));
    this.recipient = request.to() == null ? null : request.to().value();
    this.locale = request.language();
    this.brand = request.brandName();
    this.message = request.message() != null;
    this.isPrivate = request.isPrivate();
    this.reference = request.reference();
    // An order names its customer itself, and is erased with its emails, unless it has expired.
    EmailAddress customer = order == null || order.isExpired() ? request.concerns() : null;
    this.concerns = customer == null ? null : customer.value();
    this.ccOrBcc = request.mainRecipient().isPresent();
    this.data = message ? null : request.data();
    this.dataExpired = message;
    this.expiresAt = request.expiresAt();
    this.createdAt = now;
  }

  /** The ids of an email and of its event. */
  private static List<UUID> idsOf(SendEmail request, String mailbox, UUID namespace) {
    String number = requireNonNullElse(request.orderNumber(), "");
    return Stream.of("email", "email event")
        .map(
            name ->
                EventIds.named(namespace, name, request.kindName(), request.key(), mailbox, number))
        .toList();
  }

  private void takeIds(List<UUID> ids) {
    id = ids.getFirst();
    eventId = ids.getLast();
  }

  /**
   * Gives a recovered email the ids that it had, if an erasure has changed what its row derives.
   */
  void restoreIds(
      SendEmail request,
      RowOrigin row,
      @Nullable Order order,
      UUID namespace,
      RepeatedChanges repeatedChanges) {
    if (!row.emailIds().isEmpty()) {
      takeIds(row.emailIds());
      ccOrBcc =
          request
              .mainRecipient()
              .filter(it -> !wasReaddressedFrom(it, request, namespace))
              .isPresent();
    } else if (order != null
        && request.to() == null
        && repeatedChanges.followedLostErasure(
            eventId, order.id(), new EmailAddress(order.addresses().firstMailbox()))) {
      takeIds(idsOf(request, order.addresses().erasedFirst(namespace).stored(), namespace));
    }
  }

  /** Whether an erasure has replaced this address as the recipient of the request's row. */
  boolean wasReaddressedFrom(EmailAddress address, SendEmail request, UUID namespace) {
    return request.to() != null
        && !request.to().isSameMailbox(address)
        && idsOf(request, address.mailbox(), namespace).contains(id);
  }

  /** Moves the data of a new email to where no view and no event reads it. */
  void keepSecretUntil(Instant expiry) {
    secret = true;
    expiresAt = expiry;
    // Not null without data, because this column also leads to the files that expire. A message
    // has none, because its content is stored as a file.
    secretData =
        (isExpired(createdAt) || message)
            ? null
            : requireNonNullElse(data, JsonNodeFactory.instance.objectNode());
    data = null;
    dataExpired = true;
  }

  /** Every secret (since 0.4.0) and message (since 0.5.0) is stored with {@code data_expired}. */
  Content content() {
    return message
        ? new Content.Message()
        : new Content.Template(dataExpired && secretData == null);
  }

  Visibility visibility() {
    return Visibility.of(secret, isPrivate);
  }

  /** The API's field {@code private}, which a secret message without a reference also has. */
  boolean isMarkedPrivate() {
    return isPrivate;
  }

  boolean isExpired(Instant now) {
    return expiresAt != null && !expiresAt.isAfter(now);
  }

  SecretView reveal(Instant now) {
    return new SecretView(
        recipient(null).forMailServers(),
        (secretData == null || isExpired(now)) ? null : new Details(null, secretData));
  }

  /**
   * Makes a new email part of an order. An address that the order had before a correction stands
   * for its customer, because the shop may not know the new one.
   */
  void joinOrder(Order order, EventPosition position) {
    orderId = order.id();
    orderPaid = order.status() == OrderStatus.PAID;
    sequence = position.sequence();
    previousEventId = position.previousEventId();
    previousEventAt = position.previousEventAt();
    if (recipient != null && order.addresses().contains(new EmailAddress(recipient))) {
      recipient = null;
    }
    if (order.isErased()) {
      data = null; // a second erasure could not find it
    }
  }

  /**
   * Rejects a request that has this email's kind and key but another order, recipient, brand or
   * reference.
   */
  void requireSameAs(SendEmail request, @Nullable Order order, UUID namespace) {
    List<Mismatch.Difference> differences =
        new ArrayList<>(
            order == null
                ? Mismatch.Difference.ofBrand(request.brandName(), brand)
                : order.compareBrand(request.brandName()));
    if (!Objects.equals(request.orderNumber(), order == null ? null : order.orderNumber())) {
      differences.add(new Mismatch.Difference("orderNumber", "differs from the recorded one"));
    } else if (!isErased(order)
        && !goesTo(request.to(), order)
        // The id still identifies a first address that was erased.
        && !id.equals(new EmailRequest(request, order, namespace, createdAt).id)) {
      differences.add(new Mismatch.Difference("to", "differs from the recorded recipient"));
    }
    if (!Objects.equals(request.reference(), reference)) {
      differences.add(new Mismatch.Difference("reference", "differs from the recorded one"));
    }
    Mismatch.requireNone(
        Mismatch.Subject.EMAIL_KEY,
        "Email " + id + " already has this kind and key, and another email needs a key of its own",
        differences);
  }

  private boolean goesTo(@Nullable EmailAddress requested, @Nullable Order order) {
    if (recipient == null) {
      return requested == null || requireNonNull(order).addresses().contains(requested);
    }
    var recorded = new EmailAddress(recipient);
    return requested == null
        ? requireNonNull(order).addresses().contains(recorded)
        : requested.isSameMailbox(recorded);
  }

  /** The fields of a repeated request that differ from what is still known of the first one. */
  List<String> differencesFrom(SendEmail request) {
    List<String> fields = new ArrayList<>();
    if (!Objects.equals(locale, request.language())) {
      fields.add("locale");
    }
    if (!Objects.equals(expiresAt, request.expiresAt())) {
      fields.add("expiresAt");
    }
    if (request.isSecret()) {
      fields.add("secret");
    }
    if (request.message() != null) {
      fields.add("message");
    }
    JsonNode given = request.data();
    if (!dataExpired
        && !((data == null || given == null)
            ? Objects.equals(data, given)
            : data.equals(BY_VALUE, given))) {
      fields.add("data");
    }
    return fields;
  }

  @Nullable String brand(@Nullable Order order) {
    return brand == null && order != null ? order.brand() : brand;
  }

  EmailAddress recipient(@Nullable Order order) {
    return recipient == null ? requireNonNull(order).customerEmail() : new EmailAddress(recipient);
  }

  /** Whether the request names an address that a correction has replaced. */
  boolean isRedirected(SendEmail request, @Nullable Order order) {
    return goesToCustomer()
        && !requireNonNull(order).isExpired()
        && request.to() != null
        && !request.to().isSameMailbox(recipient(order));
  }

  boolean goesToCustomer() {
    return recipient == null;
  }

  boolean isErased(@Nullable Order order) {
    return recipient(order).equals(EmailAddress.ERASED);
  }

  /** When the data of its recipient expired; null if it has not. */
  @Nullable Instant dataExpiredAt(@Nullable Order order) {
    if (isErased(order)) {
      return null;
    }
    return goesToCustomer()
        ? PastEvents.of(requireNonNull(order)).expiryOfEventAt(createdAt)
        : dataExpiredAt;
  }

  EmailRequested toEvent(@Nullable Order order) {
    Instant expiredAt = dataExpiredAt(order);
    EmailAddress to = expiredAt == null ? recipient(order).forMailServers() : EmailAddress.EXPIRED;
    boolean otherRecipient = order != null && !order.isErased() && recipient != null;
    Addressee addressee;
    if (order == null) {
      addressee = new Addressee.Standalone(to, locale, brand, expiredAt);
    } else {
      OrderSnapshot whole = PastEvents.of(order).snapshot(orderPaid, createdAt);
      OrderSnapshot snapshot = isErased(order) ? whole.withoutPersonalFields() : whole;
      addressee =
          snapshot.addressedTo(
              to,
              (locale != null || otherRecipient) ? locale : snapshot.customerLocale(),
              brand(order),
              expiredAt);
    }
    UUID paymentEventId =
        (order != null && orderPaid && order.hasReceipt()) ? order.paymentEventId() : null;
    return new EmailRequested(
        eventId,
        id,
        kind,
        key,
        addressee,
        createdAt,
        new EventPosition(sequence, paymentEventId, previousEventId, previousEventAt),
        otherRecipient,
        data == null ? null : new Details(null, data),
        dataExpired,
        expiresAt,
        secret,
        isPrivate);
  }

  @Override
  public UUID getId() {
    return id;
  }

  /** Rows are only inserted, so saving needs no select. */
  @Override
  public boolean isNew() {
    return true;
  }
}
