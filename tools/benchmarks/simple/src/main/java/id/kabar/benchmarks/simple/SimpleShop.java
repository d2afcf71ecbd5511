package id.kabar.benchmarks.simple;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Takes orders, relays their events and sends the emails. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
public class SimpleShop {

  private static final Map<String, Object> SETTINGS =
      Map.of(
          "spring.main.banner-mode", "off",
          "spring.threads.virtual.enabled", "true",
          "spring.datasource.username", "order_service",
          "spring.datasource.password", "order_service",
          "spring.jpa.hibernate.ddl-auto", "create",
          "spring.jpa.open-in-view", "false",
          "spring.kafka.listener.concurrency", "3",
          "spring.kafka.consumer.group-id", "simple",
          "spring.kafka.consumer.auto-offset-reset", "earliest");

  public static void main(String[] args) {
    SpringApplication application = new SpringApplication(SimpleShop.class);
    application.setDefaultProperties(SETTINGS);
    application.run(args);
  }
}
