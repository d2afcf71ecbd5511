package id.kabar.notification;

import id.kabar.notification.provider.CallLimits;
import id.kabar.notification.settings.NotificationSettings;
import id.kabar.support.link.HostLink;
import id.kabar.support.link.Route;
import java.io.IOException;
import java.time.Clock;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.context.properties.ConfigurationPropertiesScan;
import org.springframework.context.annotation.Bean;

@SpringBootApplication
@ConfigurationPropertiesScan
class NotificationServiceApplication {

  static void main(String[] args) throws IOException {
    HostLink.open(Route.MAIL, System.getenv());
    SpringApplication.run(NotificationServiceApplication.class, args);
  }

  @Bean
  Clock clock() {
    return Clock.systemUTC();
  }

  @Bean
  CallLimits callLimits(NotificationSettings settings) {
    return new CallLimits(settings.inFlight(), settings.ledger().claimLifetime());
  }
}
