package id.kabar.orders.receipt;

import com.fasterxml.jackson.annotation.JsonInclude;
import id.kabar.orders.api.InvalidValue;
import jakarta.persistence.Convert;
import jakarta.persistence.Embeddable;
import java.math.BigInteger;
import java.util.List;
import org.hibernate.annotations.ColumnTransformer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * The parts of an order's total, in the currency's minor unit, and the shop's data for templates.
 */
@Embeddable
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Receipt(
    @Convert(converter = JsonColumn.Items.class) @ColumnTransformer(write = "cast(? as json)")
        @Nullable List<Item> items,
    @Nullable Long shippingAmount,
    @Nullable Long taxAmount,
    @Nullable Boolean taxIncluded,
    @Nullable Long discountAmount,
    @Convert(converter = JsonColumn.Data.class) @ColumnTransformer(write = "cast(? as json)")
        @Nullable JsonNode data) {

  /** Beyond this, a reader that parses numbers as doubles would see another amount. */
  public static final long MAX_AMOUNT = (1L << 53) - 1;

  public static final int MAX_ITEMS = 500;

  /** The limit for {@link #bytes()}. */
  public static final int MAX_BYTES = 256 * 1024;

  public static final Receipt EMPTY = new Receipt(null, null, null, null, null, null);

  /** The size of items and data as JSON. */
  public int bytes() {
    return JsonColumn.bytesOf(items) + JsonColumn.bytesOf(data);
  }

  /**
   * Checks the parts against the total, and infers {@code taxIncluded} if it is missing.
   *
   * @throws InvalidValue with the sum, if the parts do not add up
   */
  public Receipt addingUpTo(long total) {
    boolean included =
        taxIncluded == null ? !addsUp(total, false) && addsUp(total, true) : taxIncluded;
    if (!addsUp(total, included)) {
      throw new InvalidValue(describeSum(total, included));
    }
    return new Receipt(
        items,
        shippingAmount,
        taxAmount,
        taxAmount == null ? null : included,
        discountAmount,
        data);
  }

  /** Without items, the subtotal is whatever remains of the total. */
  private boolean addsUp(long total, boolean included) {
    int comparison = sum(included).compareTo(BigInteger.valueOf(total));
    return items == null ? comparison <= 0 : comparison == 0;
  }

  private BigInteger sum(boolean included) {
    return subtotal()
        .add(
            BigInteger.valueOf(
                orZero(shippingAmount)
                    + (included ? 0 : orZero(taxAmount))
                    - orZero(discountAmount)));
  }

  private BigInteger subtotal() {
    return items == null
        ? BigInteger.ZERO
        : items.stream().map(Item::amount).reduce(BigInteger.ZERO, BigInteger::add);
  }

  private String describeSum(long total, boolean included) {
    String tax = included ? "" : " + taxAmount " + orZero(taxAmount);
    String alternative =
        taxIncluded == null && orZero(taxAmount) > 0
            ? " (" + sum(true) + " if the prices include tax)"
            : "";
    return "is %s, but items %s + shippingAmount %s%s - discountAmount %s = %s%s"
        .formatted(
            total,
            subtotal(),
            orZero(shippingAmount),
            tax,
            orZero(discountAmount),
            sum(included),
            alternative);
  }

  /**
   * Takes what a later request for the same total supplies. Items and charges are replaced
   * together, so that they still add up.
   */
  public Receipt updatedBy(Receipt later) {
    boolean hasCharges =
        later.shippingAmount != null || later.taxAmount != null || later.discountAmount != null;
    Receipt parts = later.items != null || (items == null && hasCharges) ? later : this;
    return new Receipt(
        parts.items,
        parts.shippingAmount,
        parts.taxAmount,
        parts.taxIncluded,
        parts.discountAmount,
        later.data == null ? data : later.data);
  }

  private static long orZero(@Nullable Long amount) {
    return amount == null ? 0 : amount;
  }

  @Override
  public String toString() {
    return "(a receipt)";
  }
}
