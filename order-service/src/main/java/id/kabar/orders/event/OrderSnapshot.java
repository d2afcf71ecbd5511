package id.kabar.orders.event;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Receipt;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The fields of an order that all its events carry.
 *
 * @param dataExpiredAt set only in an event that is rebuilt after its personal data has expired
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record OrderSnapshot(
    UUID orderId,
    EmailAddress customerEmail,
    long totalAmount,
    String currency,
    @Nullable Instant paidAt,
    @Nullable String customerLocale,
    @Nullable CustomerName customerName,
    @Nullable String orderNumber,
    @Nullable String brand,
    @JsonUnwrapped Receipt receipt,
    @Nullable Instant dataExpiredAt)
    implements Addressee {

  public OrderSnapshot withoutPersonalFields() {
    return new OrderSnapshot(
        orderId,
        EmailAddress.ERASED,
        totalAmount,
        currency,
        paidAt,
        customerLocale,
        null,
        orderNumber,
        brand,
        Receipt.EMPTY,
        null);
  }

  public OrderSnapshot expired(Instant at) {
    return withoutPersonalFields().addressedTo(EmailAddress.EXPIRED, customerLocale, brand, at);
  }

  public OrderSnapshot addressedTo(
      EmailAddress recipient,
      @Nullable String locale,
      @Nullable String ownBrand,
      @Nullable Instant expiredAt) {
    return new OrderSnapshot(
        orderId,
        recipient,
        totalAmount,
        currency,
        paidAt,
        locale,
        customerName,
        orderNumber,
        ownBrand,
        receipt,
        expiredAt);
  }
}
