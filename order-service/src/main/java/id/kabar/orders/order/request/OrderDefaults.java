package id.kabar.orders.order.request;

import id.kabar.orders.api.FieldDefault;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Gives the request reader the configured defaults of an order's fields. */
@Configuration(proxyBeanMethods = false)
class OrderDefaults {

  @Bean
  FieldDefault defaultCurrency(CurrencySettings settings) {
    return settings.asFieldDefault();
  }
}
