package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.github.tomakehurst.wiremock.verification.LoggedRequest;
import id.kabar.notification.OrderPaidRecords;
import id.kabar.notification.SeveralInstances;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two instances on one database, which together may make forty calls a second. */
@Tag("slow")
class InstancesIT extends SeveralInstances {

  /** The tests count calls, so a busy machine must not cause a timeout. */
  private static final String[] SETTINGS = {
    "email.rate-limit=40", "email.connect-timeout=20s", "email.timeout=30s"
  };

  private ServiceClient one;
  private ServiceClient other;

  @BeforeAll
  void startBoth() {
    TestKafka.shared().createTopic(topic, 3); // as outbox-relay does
    one = start(SETTINGS);
    other = start(SETTINGS);
  }

  @Test
  void fiftyCopiesOnAllPartitionsAreOneEmail() {
    PROVIDER.acceptsAfter(Duration.ofMillis(300));
    UUID event = UUID.randomUUID();
    String json = OrderPaidRecords.json(event, UUID.randomUUID());
    for (int i = 0; i < 50; i++) {
      OrderPaidRecords.to(topic).value(i % 3, "key", json, "id.kabar.OrderPaid.v1");
    }
    awaitSent(List.of(event));
    awaitSent(pay(9)); // by then all copies were read
    assertThat(PROVIDER.callsFor(event)).isEqualTo(1);
  }

  @Test
  void togetherTheyKeepTheRateLimit() {
    Instant start = Instant.now(); // the first call itself may arrive late
    List<UUID> events = pay(300);
    awaitSent(events);
    List<Instant> calls = PROVIDER.all().stream().map(InstancesIT::at).sorted().toList();
    assertThat(calls).hasSize(events.size());
    assertThat(Duration.between(start, calls.getLast()))
        .isBetween(Duration.ofMillis(7_400), Duration.ofSeconds(25));
  }

  @Test
  void bothKeepAPauseThatTheProviderRequestedWithoutSpendingAttempts() {
    Instant start = Instant.now();
    PROVIDER.asksForAPause(429, "240");
    List<UUID> events = new ArrayList<>(pay(20));
    eventually().until(() -> isSuspended(one, "THROTTLED") && isSuspended(other, "THROTTLED"));
    assertThat(jdbc.sql("select throttled_until from provider").query(Instant.class).single())
        .isBetween(start.plusSeconds(239), Instant.now().plusSeconds(241));
    PROVIDER.accepts();

    List<UUID> later = pay(20); // calls for the earlier emails may still be in flight
    events.addAll(later);
    var queued = jdbc.sql("select event_id from inbox").query(UUID.class);
    eventually().until(() -> queued.list().containsAll(later));
    await()
        .during(Duration.ofSeconds(2))
        .until(() -> later.stream().allMatch(event -> PROVIDER.callsFor(event) == 0));

    eventually().until(() -> endPause() == 0); // a late response starts it again
    awaitSent(events);
    assertThat(jdbc.sql("select count(*) from dead_letter").query(Integer.class).single()).isZero();
  }

  @Test
  void anOperatorsPauseHoldsForBoth() {
    assertThat(one.call("POST", "/provider/pause", "{}").status()).isEqualTo(400);
    one.post("/provider/pause", "{\"reason\":\"they move\"}");
    eventually().until(() -> isSuspended(other, "MANUAL"));
    List<UUID> events = pay(30);
    await().during(Duration.ofSeconds(1)).until(() -> PROVIDER.calls() == 0);
    assertThat(other.call("GET", "/actuator/health/readiness", null).status()).isEqualTo(200);

    other.post("/provider/resume", "{\"reason\":\"they have moved\"}");
    awaitSent(events);
    assertThat(one.get("/provider").toString()).contains("they move", "they have moved");
  }

  /** As if its time had passed; returns the number of emails that still wait. */
  private int endPause() {
    jdbc.sql("update provider set throttled_until = now() where throttled_until > now()").update();
    jdbc.sql("update inbox set due_at = now() where due_at > now() + interval '2 minutes'")
        .update();
    return jdbc.sql("select count(*) from inbox").query(Integer.class).single();
  }

  private static boolean isSuspended(ServiceClient operator, String reason) {
    return operator.call("GET", "/actuator/health", null).text().contains(reason + " since");
  }

  private static Instant at(LoggedRequest call) {
    return call.getLoggedDate().toInstant();
  }
}
