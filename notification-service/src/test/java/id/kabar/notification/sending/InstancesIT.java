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
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two instances on one database, which together may make forty calls a second. */
@Tag("slow")
class InstancesIT extends SeveralInstances {

  /** Calls that may take so long leave an email little time to wait for its turn. */
  private static final String[] SETTINGS = {"email.rate-limit=40", "email.timeout=4s"};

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
    List<UUID> events = pay(300);
    awaitSent(events);
    List<Instant> calls = PROVIDER.all().stream().map(InstancesIT::at).sorted().toList();
    assertThat(calls).hasSize(events.size());
    assertThat(Duration.between(calls.getFirst(), calls.getLast()))
        .isBetween(Duration.ofMillis(7_200), Duration.ofSeconds(25));
  }

  @Test
  void bothKeepAPauseThatTheProviderRequestedWithoutSpendingAttempts() {
    PROVIDER.asksForAPause(429, "5");
    List<UUID> events = pay(40);
    eventually().until(() -> PROVIDER.calls() > 0);
    Instant told =
        PROVIDER.all().stream().map(InstancesIT::at).min(Comparator.naturalOrder()).get();
    // both may have been about to call when the first received the response
    Instant knownToAll = told.plusSeconds(3);
    await().until(() -> Instant.now().isAfter(knownToAll));
    PROVIDER.accepts();
    awaitSent(events);
    assertThat(PROVIDER.all())
        .extracting(InstancesIT::at)
        .noneMatch(call -> call.isAfter(knownToAll) && call.isBefore(told.plusSeconds(5)));
    assertThat(jdbc.sql("select count(*) from dead_letter").query(Integer.class).single()).isZero();
  }

  @Test
  void anOperatorsPauseHoldsForBoth() {
    assertThat(one.call("POST", "/provider/pause", "{}").status()).isEqualTo(400);
    one.post("/provider/pause", "{\"reason\":\"they move\"}");
    await().atMost(Duration.ofSeconds(5)).until(() -> isPaused(other)); // it polls twice a second
    List<UUID> events = pay(30);
    await().during(Duration.ofSeconds(1)).until(() -> PROVIDER.calls() == 0);
    assertThat(other.call("GET", "/actuator/health/readiness", null).status()).isEqualTo(200);

    other.post("/provider/resume", "{\"reason\":\"they have moved\"}");
    awaitSent(events);
    assertThat(one.get("/provider").toString()).contains("they move", "they have moved");
  }

  private static boolean isPaused(ServiceClient operator) {
    return operator.call("GET", "/actuator/health", null).text().contains("MANUAL since");
  }

  private static Instant at(LoggedRequest call) {
    return call.getLoggedDate().toInstant();
  }
}
