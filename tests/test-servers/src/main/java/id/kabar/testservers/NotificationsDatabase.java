package id.kabar.testservers;

import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;

/** A fresh database for each context, entered as {@code notification_service}. */
@TestConfiguration(proxyBeanMethods = false)
public class NotificationsDatabase {

  @Bean
  Database freshNotifications() {
    return TestPostgres.shared().freshDatabase("notifications", "notification_service");
  }
}
