package id.kabar.orders.order;

import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.order.OrderChange.ChangeType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Hibernate;
import org.jspecify.annotations.Nullable;

/** The changes of one order, oldest first. They distinguish a new report from an outdated one. */
public final class OrderChanges {

  private final List<OrderChange> stored;
  private final long orderTotal;

  OrderChanges(List<OrderChange> stored, long orderTotal) {
    this.stored = stored;
    this.orderTotal = orderTotal;
  }

  void add(
      ChangeType type,
      @Nullable Long revision,
      long total,
      Instant now,
      @Nullable Instant reportedAt) {
    var change =
        new OrderChange(
            type, isHigher(revision) ? revision : revision(), total(), total, now, reportedAt);
    if (!type.isVisible() && !all().isEmpty() && all().getLast().type() == ChangeType.UNCHANGED) {
      stored.set(stored.size() - 1, change); // a shop may report the same order periodically
    } else {
      stored.add(change);
    }
  }

  void noteRevision(@Nullable Long revision, Instant now) {
    if (isHigher(revision)) {
      add(ChangeType.UNCHANGED, revision, total(), now, null);
    }
  }

  public void noteRepeatedCancellation(@Nullable Long revision, Instant now) {
    if (isHigher(revision)) {
      add(ChangeType.CANCELLED_AGAIN, revision, total(), now, null);
    }
  }

  void notePayment(@Nullable Long revision, Instant now) {
    if (revision != null || revision() != null) {
      add(ChangeType.PAID, revision, total(), now, null);
    }
  }

  private @Nullable Long revisionAtPayment() {
    return of(ChangeType.PAID).findFirst().map(OrderChange::revision).orElse(null);
  }

  /** Two edits can share a revision, so a total that this revision has not had yet counts too. */
  public void reviseAfterPayment(@Nullable Long revision, long total, Instant now) {
    if (total == total()) {
      noteRevision(revision, now);
    } else if (revision != null
        && !isLower(revision)
        && all().stream()
            .noneMatch(it -> revision.equals(it.revision()) && it.totalAmount() == total)) {
      add(ChangeType.REVISED_AFTER_PAYMENT, revision, total, now, null);
    }
  }

  public @Nullable Long revision() {
    return all().isEmpty() ? null : all().getLast().revision();
  }

  public boolean isHigher(@Nullable Long revision) {
    return exceeds(revision, revision());
  }

  public boolean isLower(@Nullable Long revision) {
    return revision != null && exceeds(revision(), revision);
  }

  /**
   * An edit after the payment undoes no cancellation, so it may overtake one. Of a reopened order,
   * only its revision shows that a cancellation is not the earlier one.
   */
  public boolean isOutdatedCancellation(@Nullable Long revision, OrderStatus status) {
    Long latest = status == OrderStatus.PAID ? revisionAtPayment() : revision();
    return (revision != null && exceeds(latest, revision))
        || of(ChangeType.CANCELLED, ChangeType.CANCELLED_AGAIN)
            .anyMatch(it -> !exceeds(revision, it.revision()))
        || (revision == null && of(ChangeType.REOPENED).findAny().isPresent());
  }

  private static boolean exceeds(@Nullable Long revision, @Nullable Long other) {
    return revision != null && (other == null || revision > other);
  }

  /** The total that the shop reported last. */
  long total() {
    return all().isEmpty() ? orderTotal : all().getLast().totalAmount();
  }

  /**
   * The most that all refunds together may return. An edit with the payment's revision may have
   * followed it.
   */
  long refundLimit() {
    Long paid = revisionAtPayment();
    return all().stream()
        .filter(
            it ->
                it.type() == ChangeType.REVISED_AFTER_PAYMENT
                    || (paid != null && paid.equals(it.revision())))
        .mapToLong(OrderChange::totalAmount)
        .reduce(orderTotal, Math::max);
  }

  /** The cancellation in effect, unless version 0.3.0 recorded it. */
  Optional<OrderChange> cancellation() {
    return of(ChangeType.CANCELLED, ChangeType.REOPENED)
        .reduce((_, later) -> later)
        .filter(it -> it.type() == ChangeType.CANCELLED);
  }

  /** The cancellation in effect, if the shop made it after this revision. */
  public Optional<Cancellation> cancellationAfter(@Nullable Long revision) {
    return cancellation()
        .filter(it -> exceeds(it.revision(), revision))
        .map(it -> new Cancellation(it.revision(), cancelledAt()));
  }

  public @Nullable Instant cancelledAt() {
    return cancellation()
        .map(it -> requireNonNullElse(it.reportedAt(), it.recordedAt()))
        .orElse(null);
  }

  /** The entries that changed something. */
  public List<OrderChange> history() {
    return all().stream().filter(it -> it.type().isVisible()).toList();
  }

  private Stream<OrderChange> of(ChangeType... types) {
    return all().stream().filter(it -> List.of(types).contains(it.type()));
  }

  /** {@link Order} loads them whenever there can be any. */
  private List<OrderChange> all() {
    return Hibernate.isInitialized(stored) ? stored : List.of();
  }
}
