package id.kabar.orders;

import id.kabar.orders.order.TimeOrderedIds;
import id.kabar.support.link.HostLink;
import id.kabar.support.link.Route;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

@SpringBootApplication(proxyBeanMethods = false)
@ConfigurationPropertiesScan
@EnableScheduling
class OrderServiceApplication {

  static void main(String[] args) throws IOException {
    HostLink.open(Route.DATABASE, System.getenv());
    SpringApplication.run(OrderServiceApplication.class, args);
  }

  @Bean
  Clock clock() {
    return Clock.systemUTC();
  }

  @Bean
  Supplier<UUID> ids(Clock clock) {
    return new TimeOrderedIds(clock, new SecureRandom());
  }
}
