package id.kabar.benchmarks.consumer;

import java.util.Map;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Runs {@link BatchMailer} with one listener thread per partition. */
@SpringBootApplication(proxyBeanMethods = false)
public class PlainConsumer {

  private static final Map<String, Object> SETTINGS =
      Map.of(
          "spring.main.banner-mode", "off",
          "spring.datasource.username", "notification_service",
          "spring.datasource.password", "notification_service",
          "spring.kafka.listener.concurrency", "3",
          "spring.kafka.listener.ack-mode", "time",
          "spring.kafka.listener.ack-time", "1s",
          "spring.kafka.consumer.group-id", "plain",
          "spring.kafka.consumer.auto-offset-reset", "earliest");

  public static void main(String[] args) {
    SpringApplication application = new SpringApplication(PlainConsumer.class);
    application.setDefaultProperties(SETTINGS);
    application.run(args);
  }
}
