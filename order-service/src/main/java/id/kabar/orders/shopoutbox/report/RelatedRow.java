package id.kabar.orders.shopoutbox.report;

import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.order.correction.CorrectionRank;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An unfinished row of the shop's outbox on which the address of its order depends.
 *
 * @param failedWith the address with which it has last failed, if any
 */
public record RelatedRow(
    RowKey key,
    String orderNumber,
    Kind kind,
    Supplier<byte @Nullable []> payload,
    AddressHash failedWith,
    boolean postponed)
    implements CorrectionRank.Unfinished {

  public enum Kind {
    WAITING_CORRECTION,
    FAILED_CORRECTION,
    /** If it names another customer, the corrections after it may be that customer's. */
    ORDER_OR_PAYMENT
  }

  public long id() {
    return key.id();
  }

  AddressHash addressHash() {
    return kind == Kind.FAILED_CORRECTION ? failedWith : AddressHash.of(payload.get());
  }

  @Override
  public boolean isReaddressed() {
    return failedWith.isPresent() && !hasFailedAddress();
  }

  @Override
  public boolean hasFailedAddress() {
    return failedWith.isPresent() && failedWith.equals(addressHash());
  }
}
