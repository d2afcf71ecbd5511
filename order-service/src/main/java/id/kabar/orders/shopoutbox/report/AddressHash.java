package id.kabar.orders.shopoutbox.report;

import id.kabar.orders.intake.rejection.Report;
import id.kabar.orders.values.customer.EmailAddress;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Stands for the address with which a row has failed, so that its retry shows whether the address
 * was edited. It is too short to identify a person.
 *
 * @param stored its value in the column {@code waited_ms}. It is never positive, because postponed
 *     and done rows use those numbers.
 */
public record AddressHash(long stored) {

  public static final AddressHash NONE = new AddressHash(0);

  /** Marks an order or payment whose number belongs to another customer. No address has it. */
  public static final AddressHash DISPUTED = new AddressHash(Integer.MIN_VALUE);

  public static AddressHash of(byte @Nullable [] payload) {
    EmailAddress typed = payload == null ? null : Report.ofRow("", payload).customer();
    return typed == null
        ? NONE
        : new AddressHash(~(typed.value().toLowerCase(Locale.ROOT).hashCode() & 0xffffffL));
  }

  public static AddressHash decode(long waitedMs) {
    return waitedMs < 0 ? new AddressHash(waitedMs) : NONE;
  }

  public boolean isPresent() {
    return !equals(NONE);
  }
}
