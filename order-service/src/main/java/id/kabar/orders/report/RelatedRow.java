package id.kabar.orders.report;

import id.kabar.orders.customer.EmailAddress;
import id.kabar.orders.recovery.RowKey;
import id.kabar.orders.rejection.Report;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An unfinished row of the shop's outbox on which the address of its order depends.
 *
 * @param failedWith the {@link #addressHash} with which a correction has failed; otherwise 0
 */
public record RelatedRow(
    RowKey key,
    String orderNumber,
    Kind kind,
    Supplier<byte @Nullable []> payload,
    long failedWith) {

  public enum Kind {
    WAITING_CORRECTION,
    FAILED_CORRECTION,
    /** If it names another customer, the corrections after it may be that customer's. */
    ORDER_OR_PAYMENT
  }

  public long id() {
    return key.id();
  }

  /** Negative, or 0 if the payload has no address. It is too short to identify a person. */
  public static long addressHash(byte @Nullable [] payload) {
    EmailAddress typed = payload == null ? null : Report.ofRow("", payload).customer();
    return typed == null ? 0 : ~(typed.value().toLowerCase(Locale.ROOT).hashCode() & 0xffffffL);
  }

  long addressHash() {
    return kind == Kind.FAILED_CORRECTION ? failedWith : addressHash(payload.get());
  }

  boolean isReaddressed() {
    return failedWith < 0 && failedWith != addressHash(payload.get());
  }

  /** An edited correction is also newer than those that have failed and were not edited. */
  boolean follows(RelatedRow other) {
    return other.id() < id()
        || (other.failedWith < 0 && other.failedWith == other.addressHash() && isReaddressed());
  }
}
