package id.kabar.orders.report;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An unfinished row of the shop's outbox on which the address of its order depends. */
public record RelatedRow(
    long id, String key, String orderNumber, Kind kind, Supplier<byte @Nullable []> payload) {

  public enum Kind {
    WAITING_CORRECTION,
    FAILED_CORRECTION,
    /** If it names another customer, the corrections after it may be that customer's. */
    ORDER_OR_PAYMENT
  }
}
