package id.kabar.model;

import static java.util.stream.Collectors.joining;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Something that the shop has committed or a person has decided, and how far it has come. */
final class Report {

  static final List<String> TIMES =
      List.of("orderedAt", "paidAt", "cancelledAt", "refundedAt", "shippedAt");

  enum Type {
    ORDER,
    REVISION,
    PAYMENT,
    REFUND,
    SHIPMENT,
    CANCELLATION,
    EMAIL,
    CORRECTION,
    ERASURE,
    ERASURE_OF_FORMER_ADDRESS;

    String lowerCase() {
      return (this == REVISION ? ORDER : this).name().toLowerCase(Locale.ROOT);
    }
  }

  enum State {
    /** The shop has committed it, and will report it later. */
    DELAYED,
    /** Kabar was down, rejected the request or lost it, so it must be reported again. */
    OWED,
    WAITING_ROW,
    FAILED_ROW,
    RECORDED,
    /** An operator or an erasure dismissed it, or nobody repeats it. */
    ABANDONED
  }

  final Customer customer;
  final Type type;
  final Map<String, Object> body;

  /** The email that is due for it; null if none is. */
  final EmailName email;

  /** Each total with which the shop has reported it. */
  final Set<Integer> totals = new TreeSet<>();

  State state = State.OWED;

  /** Whether {@code orders} has it, even while a row that repeats it waits. */
  boolean inKabar;

  /** Whether order-service was killed while it may have applied its waiting row. */
  boolean interrupted;

  /** Whether its row had no effect, and no warning says so. */
  boolean ignoredSilently;

  /** Whether its row has a payload that Kabar must reject. */
  boolean invalid;

  /** What justified its latest rejection; empty once it is accepted. */
  Set<RejectionCause> rejections = Set.of();

  /** Since when the list of rejected reports has it, unless a restore has lost that entry. */
  Instant listedAt = Instant.MIN;

  /** Whether a later report of its order may have reached Kabar first. */
  boolean outOfTurn;

  /** Whether Kabar has lost or pruned this correction, which has failed for lack of its order. */
  boolean forgotten;

  /** Whether a restore has brought back the rejected report of this dismissed correction. */
  boolean dismissalLost;

  /** Its latest row in the shop's table; 0 if it has none. */
  long row;

  long firstRow;

  /** What the erasure of a former address has put into its latest row; null if none has. */
  String readdressedTo;

  /** When its first row was committed. */
  Instant insertedAt = Instant.MAX;

  /** When the reader first began a poll with that row in the table. */
  Instant polledAt = Instant.MAX;

  /** The latest time at which it may have changed its order or email in Kabar. */
  Instant recordedAt = Instant.MIN;

  /** When its personal data in {@code orders} last expired; null if it has not. */
  Instant dataExpiredAt;

  /** Whether this erasure has found nothing, because their standalone email had expired. */
  boolean missed;

  /** Since when the shop's table keeps this requested correction or erasure. */
  Instant keptSince = Instant.MAX;

  /** When Kabar last repeated it from that row, after a restore. */
  Instant recoveredAt = Instant.MAX;

  /** Since when Kabar must respect this correction or erasure. */
  Instant bindingSince = Instant.MAX;

  /** Whether a later report reached Kabar first, so that the two cause only one email. */
  boolean overtaken;

  /** Whether a restore of {@code orders} has ever lost it. */
  boolean lost;

  /** Whether the shop has had to report it again. */
  boolean repeated;

  Report(Customer customer, Type type, EmailName email, Map<String, ?> body) {
    this.customer = customer;
    this.type = type;
    this.email = email;
    this.body = new TreeMap<>(body);
    boolean mayBeFirst = carriesOrder() || (type == Type.EMAIL && !customer.hasOrder());
    if (mayBeFirst && !customer.brand.isEmpty()) {
      this.body.put("brand", customer.brand);
    }
  }

  void takeCurrentTotal() {
    body.put("totalAmount", Edits.totalOf(customer));
    totals.add(Edits.totalOf(customer));
  }

  String text(String field) {
    return (String) body.get(field);
  }

  /** The customer's address, if it has one. */
  String address() {
    return text("customerEmail");
  }

  /** The address that Kabar reads when it applies the report. */
  String addressAsRead() {
    return readdressedTo == null ? address() : readdressedTo;
  }

  /** Its place among its customer's reports. */
  int position() {
    return customer.reports.indexOf(this);
  }

  boolean is(Type... types) {
    return List.of(types).contains(type);
  }

  /** Whether it has the whole order, and so creates one that is missing. */
  boolean carriesOrder() {
    return is(Type.ORDER, Type.REVISION, Type.PAYMENT);
  }

  boolean setsAddress() {
    return carriesOrder() || is(Type.CORRECTION);
  }

  /** Whether it requests an email that does not go to an order's customer. */
  boolean hasOwnRecipient() {
    return body.containsKey("to");
  }

  boolean hasExpiredData() {
    return dataExpiredAt != null;
  }

  boolean isOpenRow() {
    return state == State.WAITING_ROW || state == State.FAILED_ROW;
  }

  boolean isUnreadRow() {
    return state == State.WAITING_ROW
        && polledAt.equals(Instant.MAX)
        && bindingSince.equals(Instant.MAX);
  }

  /** It stays so while its retried row waits. */
  boolean isRejected() {
    return !rejections.isEmpty() && state != State.ABANDONED;
  }

  boolean isKind(String kind) {
    return email != null && email.kind().equals(kind);
  }

  /** Its own email, and the one that it causes if it overtakes an earlier report. */
  List<EmailName> possibleEmails() {
    EmailName other = null;
    if (isKind("paid-cancellation")) {
      other = new EmailName(customer.number, "cancellation", "");
    } else if (isKind("tracking")) {
      other = new EmailName(customer.number, "shipment", email.reference());
    } else if (body.containsKey("payLater") && is(Type.REVISION)) {
      other = new EmailName(customer.number, "confirmation", "");
    }
    return Stream.of(email, other).filter(Objects::nonNull).toList();
  }

  /** Added tracking has only the time of its shipment. */
  boolean isDated() {
    return TIMES.stream().anyMatch(body::containsKey) && !body.containsKey("trackingNumber");
  }

  boolean isErasure() {
    return type == Type.ERASURE || type == Type.ERASURE_OF_FORMER_ADDRESS;
  }

  /** Limit: an erasure that finds neither an order nor an email gets no row. */
  boolean isRequestedChange() {
    return row == 0 && (isErasure() || is(Type.CORRECTION)) && !customer.closed;
  }

  /** Limit: Kabar repeats it only while its row has a payload. */
  boolean isKeptAt(Instant time) {
    return !keptSince.isAfter(time) && keptSince.isAfter(time.minus(Retention.DONE_PAYLOAD));
  }

  boolean isBindingAt(Instant time) {
    return !bindingSince.isAfter(time);
  }

  void bind(Instant now) {
    if (!isBindingAt(now)) {
      bindingSince = now;
    }
  }

  /** Kabar has no way to know of it any more. */
  void unbind() {
    bindingSince = Instant.MAX;
    insertedAt = Instant.MAX;
  }

  void markRejected(Set<RejectionCause> causes, Instant now) {
    rejections = causes;
    forgotten = false;
    listedAt = now;
    outOfTurn = true;
  }

  void markRecorded(Instant now) {
    if (!inKabar || outOfTurn || overtaken) {
      recordedAt = now;
    }
    state = State.RECORDED;
    inKabar = true;
    rejections = Set.of();
    bind(now);
    for (Report other : customer.reports) {
      if (!other.inKabar) {
        other.overtaken |= makesObsolete(other);
        overtaken |=
            body.containsKey("trackingNumber") && text("reference").equals(other.text("reference"));
      }
    }
  }

  private boolean makesObsolete(Report other) {
    List<String> kinds =
        switch (type) {
          case PAYMENT -> List.of("confirmation", "cancellation");
          case CANCELLATION -> List.of("confirmation", "tracking", "cancellation");
          case REVISION -> body.containsKey("payLater") ? List.of("cancellation") : List.of();
          default -> List.of();
        };
    return kinds.stream().anyMatch(other::isKind);
  }

  @Override
  public String toString() {
    String name =
        email == null ? customer + "/" + type.name().toLowerCase(Locale.ROOT) : email + "";
    return Stream.of(
            state,
            hasExpiredData() ? "expired" : null,
            row == 0 ? null : "row " + row,
            body.getOrDefault("customerEmail", body.get("address")),
            body.containsKey("revision") ? "revision " + body.get("revision") : null,
            rejections.isEmpty() ? null : rejections)
        .filter(Objects::nonNull)
        .map(Object::toString)
        .collect(joining(", ", name + " (", ")"));
  }
}
