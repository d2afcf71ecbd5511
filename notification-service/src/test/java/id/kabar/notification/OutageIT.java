package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import id.kabar.serviceclient.ServiceClient.Response;
import id.kabar.testservers.HeldPool;
import id.kabar.testservers.TestPostgres;
import io.micrometer.core.instrument.MeterRegistry;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.listener.MessageListenerContainer;

/** The database or the broker is unavailable: nothing is lost, nothing is blamed on an event. */
@Tag("slow")
class OutageIT extends ServiceWithShortTimeouts {

  @Autowired KafkaListenerEndpointRegistry listeners;
  @Autowired MeterRegistry meters;

  @Test
  void withoutItsDatabaseTheServiceWaitsAndReportsIt() {
    awaitSent(records().paid());
    UUID rejection = UUID.randomUUID();
    PROVIDER.answersFor(rejection, 422);
    records().paid(rejection, UUID.randomUUID());
    eventually().until(() -> PROVIDER.callsFor(rejection) == 1);
    TestPostgres.shared().stop(); // before or after that was written down
    List<UUID> events;
    try {
      events = pay(5);
      eventually().until(() -> health("readiness") == 503);
      assertThat(health("liveness")).isEqualTo(200);
      Response response = operator().call("GET", "/dead-letters", null);
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.text()).contains("The database is unavailable");
      eventually().until(() -> Double.isNaN(meters.get("notification.stuck").gauge().value()));
    } finally {
      TestPostgres.shared().start();
    }
    for (UUID event : events) {
      eventually().ignoreExceptions().until(() -> "SENT".equals(stateOf(event)));
    }
    assertThat(events).allSatisfy(event -> assertThat(PROVIDER.callsFor(event)).isEqualTo(1));
    assertThat(events).allSatisfy(event -> assertThat(deadLetterOf(event)).isEqualTo("NONE"));
    awaitDeadLetter(rejection, "OPEN REJECTED");
    eventually().until(() -> health("readiness") == 200);
  }

  @Test
  @ExtendWith(OutputCaptureExtension.class)
  void busyPoolIsNotReportedAsAnOutage(@Autowired HikariDataSource pool, CapturedOutput output)
      throws SQLException {
    long usual = pool.getConnectionTimeout();
    try (HeldPool _ = new HeldPool(pool, pool.getMaximumPoolSize())) {
      pool.setConnectionTimeout(250);

      assertThat(
              List.of(
                  operator().call("GET", "/dead-letters", null),
                  anonymous()
                      .with("Content-Type", "application/x-www-form-urlencoded")
                      .call("POST", "/login?username=agent&password=secret", null)))
          .allSatisfy(
              response -> {
                assertThat(response.status()).isEqualTo(503);
                assertThat(response.text())
                    .contains("database-unavailable", "No database connection was free");
              });
      assertThat(output).contains("request failed on the database: No connection was free");
    } finally {
      pool.setConnectionTimeout(usual);
    }
    eventually().until(() -> health("readiness") == 200);
  }

  @Test
  void aListenerThatNoLongerFetchesIsNotReady() {
    awaitSent(records().paid());
    MessageListenerContainer listener = listeners.getListenerContainer("order-paid");
    listener.pause();
    List<UUID> waiting = pay(9);
    try {
      eventually().until(() -> health("readiness") == 503);
      assertThat(health("liveness")).isEqualTo(200);
    } finally {
      listener.resume();
    }
    waiting.forEach(this::awaitSent);
    eventually().until(() -> health("readiness") == 200);
  }

  @Test
  void aListenerThatHasStoppedIsNotReady() {
    MessageListenerContainer listener = listeners.getListenerContainer("dead-letters");
    listener.stop();
    assertThat(health("readiness")).isEqualTo(503);
    listener.start();
    assertThat(health("readiness")).isEqualTo(200);
  }
}
