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
    Long own = type == ChangeType.UNCHANGED ? null : revision; // the format since 0.5.0
    var change =
        new OrderChange(
            type, isHigher(revision) ? revision : revision(), own, total(), total, now, reportedAt);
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

  /** A cancellation that changes nothing now may still follow a payment that arrives later. */
  public void noteCancellation(@Nullable Long revision, Instant now) {
    if (followsCancellations(revision)) {
      add(ChangeType.CANCELLED_AGAIN, revision, total(), now, null);
    }
  }

  public void noteOvertakenCancellation(Cancellation request, Instant now) {
    add(ChangeType.UNCHANGED, null, total(), now, request.cancelledAt());
  }

  boolean hasOvertakenCancellation() {
    return of(ChangeType.UNCHANGED).anyMatch(it -> it.reportedAt() != null);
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
        && !isOvertakenByAnEdit(revision)
        && all().stream()
            .noneMatch(it -> revision.equals(it.revision()) && it.totalAmount() == total)) {
      add(ChangeType.REVISED_AFTER_PAYMENT, revision, total, now, null);
    }
  }

  /** A cancellation has no total, so it outdates no edit. */
  private boolean isOvertakenByAnEdit(long revision) {
    return all().stream()
        .filter(it -> it.type() != ChangeType.CANCELLED && it.type() != ChangeType.CANCELLED_AGAIN)
        .anyMatch(it -> exceeds(it.rank(), revision));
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

  public boolean followsCancellations(@Nullable Long revision) {
    return exceeds(revision, cancellationRank());
  }

  /**
   * Only a report that would have reopened the order outdates a cancellation. Any other edit leaves
   * it in effect, and so may overtake it.
   *
   * @param payLater the highest revision of the reports with payLater
   */
  boolean isOutdatedCancellation(
      @Nullable Long revision, OrderStatus status, @Nullable Long payLater) {
    if (revision == null) { // of a reopened order, it may be the earlier cancellation again
      return of(ChangeType.REOPENED).findAny().isPresent();
    }
    return exceeds(status == OrderStatus.PAID ? paymentRank() : payLater, revision)
        || !followsCancellations(revision);
  }

  public boolean precedesPayment(@Nullable Long revision) {
    return revision != null && exceeds(paymentRank(), revision);
  }

  @Nullable Long paymentRank() {
    return of(ChangeType.PAID).findFirst().map(OrderChange::rank).orElse(null);
  }

  private @Nullable Long cancellationRank() {
    return of(ChangeType.CANCELLED, ChangeType.CANCELLED_AGAIN)
        .flatMap(it -> Stream.ofNullable(it.rank()))
        .max(Long::compare)
        .orElse(null);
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

  /** The latest cancellation, if the shop made it after this revision. */
  public Optional<Cancellation> cancellationAfter(@Nullable Long revision) {
    return revision != null && exceeds(cancellationRank(), revision)
        ? Optional.of(new Cancellation(cancellationRank(), cancelledAt()))
        : Optional.empty();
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
