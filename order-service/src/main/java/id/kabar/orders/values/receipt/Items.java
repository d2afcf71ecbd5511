package id.kabar.orders.values.receipt;

import id.kabar.orders.api.Fields;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the lines that a shop reports into lines that an email can show, with the same sum. */
final class Items {

  private static final int MAX_SHOWN = 500;

  /** Leaves room for the largest adjustments and data within {@link Limits#MAX_BYTES}. */
  private static final int SHORTENED_BYTES = 140 * 1024;

  private Items() {}

  /** Returns null if no line remains. */
  static @Nullable List<Item> repaired(@Nullable List<Item> reported, Fields fields) {
    List<Item> items = new ArrayList<>();
    for (int i = 0; reported != null && i < reported.size(); i++) {
      String path = "items[" + i + "]";
      Item item = reported.get(i);
      if (item.quantity() == null) {
        fields.warn(path + ".quantity", "is missing, so emails show 1");
        item = item.with(BigDecimal.ONE, item.unitAmount(), item.lineAmount());
      }
      if (item.amount().abs().compareTo(BigInteger.valueOf(Limits.MAX_AMOUNT)) > 0) {
        fields.reject(path + ".unitAmount", "times quantity must be at most " + Limits.MAX_AMOUNT);
      } else if (item.quantity().signum() > 0) {
        items.add(completed(item));
      } else if (item.quantity().signum() < 0) {
        fields.warn(path + ".quantity", "is negative, so emails show a negative price instead");
        Long unitAmount = item.unitAmount();
        items.add(
            completed(
                item.with(
                    item.quantity().negate(),
                    unitAmount == null ? null : -unitAmount,
                    item.lineAmount())));
      } else if (item.amount().signum() != 0) {
        fields.warn(path + ".quantity", "is 0 although the line has an amount, so emails show 1");
        items.add(item.with(BigDecimal.ONE, item.lineAmount(), item.lineAmount()));
      } else {
        fields.warn(path, "has the quantity 0 and was dropped");
      }
    }
    return items.isEmpty() ? null : items;
  }

  /** Derives the missing amount here, so that no consumer has to round. */
  private static Item completed(Item item) {
    Long line = item.lineAmount();
    if (line != null && item.unitAmount() == null) {
      BigDecimal unit = BigDecimal.valueOf(line).divide(item.quantity(), 0, RoundingMode.HALF_UP);
      BigDecimal max = BigDecimal.valueOf(Limits.MAX_AMOUNT);
      return item.with(item.quantity(), unit.min(max).max(max.negate()).longValueExact(), line);
    }
    return line == null && item.unitAmount() != null && item.quantity().scale() > 0
        ? item.with(item.quantity(), item.unitAmount(), item.amount().longValueExact())
        : item;
  }

  /**
   * Combines the last lines into one if there are too many, or if they are too large.
   *
   * @param otherBytes the size of what is stored with them
   */
  static @Nullable List<Item> shortened(@Nullable List<Item> items, int otherBytes, Fields fields) {
    if (items == null
        || (items.size() <= MAX_SHOWN
            && JsonColumn.bytesOf(items) + otherBytes <= Limits.MAX_BYTES)) {
      return items;
    }
    List<Item> shown = new ArrayList<>();
    int bytes = 0;
    for (Item item : items) {
      bytes += JsonColumn.bytesOf(item) + 1;
      if (bytes > SHORTENED_BYTES || shown.size() == MAX_SHOWN - 1) {
        break;
      }
      shown.add(item);
    }
    List<Item> rest = items.subList(shown.size(), items.size());
    boolean priced = rest.stream().allMatch(item -> item.unitAmount() != null);
    Long amount = priced ? sum(rest).longValue() : null;
    shown.add(new Item("… (+" + rest.size() + ")", BigDecimal.ONE, amount, null, null, null, null));
    fields.warn(
        "items",
        "are too many or too large for an email, so the last "
            + rest.size()
            + " are shown as one line");
    return shown;
  }

  static BigInteger sum(@Nullable List<Item> items) {
    return items == null
        ? BigInteger.ZERO
        : items.stream().map(Item::amount).reduce(BigInteger.ZERO, BigInteger::add);
  }
}
