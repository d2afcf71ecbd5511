package id.kabar.orders.values.receipt;

import id.kabar.orders.api.Fields;
import java.math.BigInteger;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the parts of a receipt with its total. Without items, the subtotal is what remains. */
record Sum(Sum.Parts parts, BigInteger itemsAmount, long total, Rounding rounding) {

  record Parts(
      @Nullable List<Item> items,
      @Nullable Long shippingAmount,
      @Nullable Long taxAmount,
      @Nullable Boolean taxIncluded,
      @Nullable Long discountAmount,
      @Nullable List<Adjustment> adjustments) {}

  /** As reported, or else the reading that comes closer to the total. */
  boolean taxIncluded() {
    Boolean reported = parts.taxIncluded();
    return reported != null
        ? reported
        : difference(true).abs().compareTo(difference(false).abs()) < 0;
  }

  @Nullable Long roundingAmount() {
    long difference = difference(taxIncluded()).longValue();
    return difference == 0 ? null : difference;
  }

  void check(Fields fields) {
    long tax = orZero(parts.taxAmount());
    if (!Boolean.FALSE.equals(parts.taxIncluded())
        && BigInteger.valueOf(tax).compareTo(totalBeforeDeductions()) > 0) {
      fields.reject("taxAmount", "must not exceed totalAmount before the discount");
    } else if (allAdjustments().anyMatch(this::isIncludedButTooLarge)) {
      fields.reject(
          "adjustments", "have an included amount that exceeds totalAmount before the discount");
    } else if (!addsUp()) {
      fields.reject("totalAmount", describe());
    } else if (rounding.isLarge(difference(taxIncluded()).longValue(), total)) {
      fields.warn(
          "totalAmount",
          "differs from the sum of its parts by "
              + roundingAmount()
              + ", which emails show as \"Other\"; add the missing charge, or each item's lineAmount");
    }
  }

  private boolean isIncludedButTooLarge(Adjustment adjustment) {
    return adjustment.added() == 0
        && BigInteger.valueOf(adjustment.amount()).compareTo(totalBeforeDeductions()) > 0;
  }

  private boolean addsUp() {
    BigInteger difference = difference(taxIncluded());
    if (difference.signum() == 0 || parts.items() == null) {
      return difference.signum() == 0;
    }
    LongStream charges =
        LongStream.of(
            orZero(parts.shippingAmount()),
            taxIncluded() ? 0 : orZero(parts.taxAmount()),
            orZero(parts.discountAmount()));
    LongStream rounded = LongStream.concat(charges, adjustments()).filter(amount -> amount != 0);
    return rounding.explains(difference, total, rounded);
  }

  private BigInteger difference(boolean taxIncluded) {
    BigInteger difference = BigInteger.valueOf(total).subtract(sum(taxIncluded));
    return parts.items() == null ? difference.min(BigInteger.ZERO) : difference;
  }

  private BigInteger sum(boolean taxIncluded) {
    long charges =
        orZero(parts.shippingAmount())
            + (taxIncluded ? 0 : orZero(parts.taxAmount()))
            - orZero(parts.discountAmount())
            + adjustments().sum();
    return itemsAmount.add(BigInteger.valueOf(charges));
  }

  /** An order that a gift card pays has the total 0, and still has tax. */
  private BigInteger totalBeforeDeductions() {
    long deducted =
        orZero(parts.discountAmount()) - adjustments().filter(amount -> amount < 0).sum();
    List<Item> vouchers =
        Stream.ofNullable(parts.items())
            .flatMap(List::stream)
            .filter(item -> item.amount().signum() < 0)
            .toList();
    return BigInteger.valueOf(total + deducted).subtract(Items.sum(vouchers));
  }

  private LongStream adjustments() {
    return allAdjustments().mapToLong(Adjustment::added);
  }

  private Stream<Adjustment> allAdjustments() {
    return Stream.ofNullable(parts.adjustments()).flatMap(List::stream);
  }

  private String describe() {
    boolean included = Boolean.TRUE.equals(parts.taxIncluded());
    long tax = orZero(parts.taxAmount());
    return "is %s, but items %s + shippingAmount %s%s - discountAmount %s%s = %s%s"
        .formatted(
            total,
            itemsAmount,
            orZero(parts.shippingAmount()),
            included ? "" : " + taxAmount " + tax,
            orZero(parts.discountAmount()),
            parts.adjustments() == null ? "" : " + adjustments " + adjustments().sum(),
            sum(included),
            parts.taxIncluded() == null && tax > 0
                ? " (" + sum(true) + " if the prices include tax)"
                : "");
  }

  private static long orZero(@Nullable Long amount) {
    return amount == null ? 0 : amount;
  }
}
