package id.kabar.orders.order;

import id.kabar.orders.api.FieldDefault;

/** The defaults of request fields, without a Spring context. */
public final class GivenDefaults {

  private GivenDefaults() {}

  public static FieldDefault currency(String setting) {
    return new CurrencySettings(setting).asFieldDefault();
  }
}
