package id.kabar.testservers;

import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** A fresh database for each context, entered as {@code order_service}. */
@TestConfiguration(proxyBeanMethods = false)
public class OrdersDatabase {

  @Bean
  Database freshOrders() {
    return TestPostgres.shared().freshDatabase("orders", "order_service");
  }
}
