package id.kabar.orders.order.request;

import id.kabar.orders.api.FieldDefault;
import id.kabar.orders.api.InvalidValue;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.Assert;

/**
 * The currency of orders.
 *
 * @param defaultCurrency ISO 4217 code of the currency of an order that names none. With {@code
 *     none}, every order must name its currency. Required.
 */
@ConfigurationProperties("orders")
record CurrencySettings(String defaultCurrency) {

  CurrencySettings {
    Assert.hasText(
        defaultCurrency,
        "orders.default-currency (ORDERS_DEFAULT_CURRENCY) is required. Set the currency of orders that name none, such as EUR or IDR, or set none to reject such orders.");
  }

  FieldDefault asFieldDefault() {
    try {
      return new FieldDefault(
          PaymentCurrency.class,
          defaultCurrency.equalsIgnoreCase("none") ? null : PaymentCurrency.read(defaultCurrency));
    } catch (InvalidValue e) {
      throw new InvalidConfigurationPropertyValueException(
          "orders.default-currency",
          defaultCurrency,
          "It " + e.getMessage() + ", or none to require the field.");
    }
  }
}
