package id.kabar.model;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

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
    /** Kabar was down, rejected the request or lost it, so it must be reported again. */
    OWED,
    WAITING_ROW,
    FAILED_ROW,
    RECORDED,
    /** An operator dismissed it, or nobody repeats it. */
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

  /** Its latest row in the shop's table; 0 if it has none. */
  long row;

  /** When its first row was committed. */
  Instant insertedAt = Instant.MAX;

  /** When the reader first began a poll with that row in the table. */
  Instant polledAt = Instant.MAX;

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
    boolean mayBeFirst =
        Set.of(Type.ORDER, Type.REVISION, Type.PAYMENT).contains(type)
            || (type == Type.EMAIL && !customer.hasOrder());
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

  /** Added tracking has only the time of its shipment. */
  boolean isDated() {
    return TIMES.stream().anyMatch(body::containsKey) && !body.containsKey("trackingNumber");
  }

  boolean isErasure() {
    return type == Type.ERASURE || type == Type.ERASURE_OF_FORMER_ADDRESS;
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

  void markRecorded(Instant now) {
    state = State.RECORDED;
    bind(now);
    for (Report other : customer.reports) {
      if (other.state != State.RECORDED) {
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
          case CANCELLATION -> List.of("confirmation", "tracking");
          default -> List.of();
        };
    return other.email != null && kinds.contains(other.email.kind());
  }

  @Override
  public String toString() {
    return (email == null ? customer + "/" + type.lowerCase() : email) + " (" + state + ")";
  }
}
