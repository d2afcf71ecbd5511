package id.kabar.notification;

import id.kabar.notification.sending.state.SendingMode;
import java.util.UUID;
import org.springframework.test.context.TestPropertySource;

/** The running service with outages that begin and end within seconds. */
@TestPropertySource(
    properties = {
      "email.connect-timeout=2s",
      "email.timeout=3s", // a longer one would extend the claims that an outage leaves behind
      "notification.listener.backoff=200ms",
      "notification.listener.max-retries=1",
      "notification.listener.stall-timeout=3s",
      "notification.redrive.enabled=true",
      "notification.redrive.max-attempts=2",
      "notification.redrive.backoff=200ms",
      "notification.redrive.poll-interval=200ms",
      "spring.datasource.hikari.connection-timeout=1000",
      "resilience4j.circuitbreaker.instances.email.sliding-window-size=20",
      "resilience4j.circuitbreaker.instances.email.minimum-number-of-calls=10",
      "resilience4j.circuitbreaker.instances.email.wait-duration-in-open-state=1s"
    })
public abstract class ServiceWithShortTimeouts extends RunningService {

  /** As if the provider had been unavailable for longer than emails wait. */
  protected void endHold() {
    eventually().until(() -> sending.status().mode() != SendingMode.ACTIVE);
    jdbc.sql("update provider set outage_since = now() - interval '1 hour'").update();
  }

  protected int redrivesOf(UUID event) {
    return one(
        Integer.class,
        "select coalesce((select redrives from dead_letter where event_id = ?), -1)",
        event);
  }

  protected int health(String group) {
    return anonymous().call("GET", "/actuator/health/" + group, null).status();
  }
}
