package id.kabar.orders.order;

import id.kabar.orders.values.customer.CustomerLocale;
import id.kabar.orders.values.customer.CustomerName;
import id.kabar.orders.values.customer.EmailAddress;
import id.kabar.orders.values.receipt.Receipt;
import org.jspecify.annotations.Nullable;

/**
 * A valid order as the shop reports it.
 *
 * @param totalAmount in the currency's minor unit
 * @param currency an ISO 4217 code
 * @param receipt its parts add up to the total
 * @param revision without one, the total of an existing order cannot change
 */
public record NewOrder(
    @Nullable String orderNumber,
    EmailAddress customerEmail,
    @Nullable CustomerName customerName,
    @Nullable CustomerLocale customerLocale,
    long totalAmount,
    String currency,
    Receipt receipt,
    @Nullable Long revision,
    @Nullable String brand) {

  public NewOrder erased() {
    return new NewOrder(
        orderNumber,
        EmailAddress.ERASED,
        null,
        customerLocale,
        totalAmount,
        currency,
        Receipt.EMPTY,
        revision,
        brand);
  }

  @Override
  public String toString() {
    return "NewOrder[orderNumber=" + orderNumber + "]";
  }
}
