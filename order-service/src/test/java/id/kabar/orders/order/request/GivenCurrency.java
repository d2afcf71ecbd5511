package id.kabar.orders.order.request;

import id.kabar.orders.api.FieldDefault;

/** The default currency of requests, as its setting gives it. */
public final class GivenCurrency {

  private GivenCurrency() {}

  public static FieldDefault of(String setting) {
    return new CurrencySettings(setting).asFieldDefault();
  }
}
