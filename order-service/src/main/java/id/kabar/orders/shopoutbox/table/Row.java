package id.kabar.orders.shopoutbox.table;

import id.kabar.orders.api.TypedText;
import id.kabar.orders.recovery.RowKey;
import id.kabar.orders.report.RelatedRow;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A waiting row. Times are epoch milliseconds of the shop's database.
 *
 * @param orderNumber as it is stored in the column {@code order_number}
 * @param postponedAt when Kabar last postponed it; 0 for a new or retried row
 * @param waited how much of the maximum wait was used by then
 * @param large whether the payload is too large to be applied beside others of its size
 * @param payload loads a large payload only when it is needed; null if the row cannot be read
 */
public record Row(
    long id,
    long createdAt,
    @Nullable String type,
    @Nullable String orderNumber,
    long dueAt,
    long postponedAt,
    long waited,
    @Nullable Taken taken,
    boolean large,
    @Nullable Supplier<byte @Nullable []> payload) {

  public static final int ORDER_NUMBER_LENGTH = 255;

  /** The due time of a row that is being recovered. */
  public static final long FIRST = -1;

  public RowKey key() {
    return new RowKey(id, createdAt);
  }

  /** A retried correction, or a row without a payload, keeps its number unless it names another. */
  public Row withOrderNumber(@Nullable String number) {
    if (number == null
        && orderNumber != null
        && (hasType("correction") || (payload != null && payload.get() == null))) {
      return this;
    }
    return new Row(
        id,
        createdAt,
        type,
        Ascii.escape(number, ORDER_NUMBER_LENGTH),
        dueAt,
        postponedAt,
        waited,
        taken,
        large,
        payload);
  }

  /** Rows with equal values are applied in order. A row without an order number stands alone. */
  public Object sequence() {
    return orderNumber == null ? id : orderNumber;
  }

  public boolean isLost() {
    return taken != null && taken.lost();
  }

  /** A lost row does so until it is postponed, because any new row may repeat it. */
  public boolean holdsBackNewRows() {
    return dueAt == FIRST;
  }

  /** Whether other rows may be waiting for this one. */
  public boolean isOrderOrPayment() {
    return hasType("order") || hasType("payment");
  }

  public boolean hasType(String name) {
    return type != null && TypedText.trimmed(type).equalsIgnoreCase(name);
  }

  /** Returns nothing for a row that names no order. */
  public Optional<RelatedRow> as(RelatedRow.Kind kind) {
    return orderNumber == null || payload == null
        ? Optional.empty()
        : Optional.of(
            new RelatedRow(key(), Ascii.unescape(orderNumber), kind, payload, Math.min(waited, 0)));
  }
}
