package id.kabar.notification;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.PgBouncer;
import id.kabar.testservers.TestKafka;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** The service, with its default settings, behind a real PgBouncer in transaction mode. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class PgBouncerIT extends SeveralInstances {

  @Test
  void migratesSendsRecoversAndReplays(CapturedOutput log) throws Exception {
    TestKafka.shared().createTopic(topic, 3);
    try (PgBouncer bouncer = PgBouncer.start(database, "transaction");
        GivenFeed feed = new GivenFeed()) {
      ServiceClient operator =
          start(
              "spring.datasource.url=" + bouncer.database().jdbcUrl(),
              "notification.orders.url=" + feed.url(),
              "notification.reconciliation.interval=100ms",
              "email.timeout=30s", // a busy machine must not cause a second call
              "notification.ledger.claim-lifetime=2m");
      try {
        List<UUID> events = pay(40);
        awaitSent(events);
        assertThat(events).allMatch(event -> PROVIDER.callsFor(event) == 1);

        awaitSent(List.of(feed.add(_ -> {}).id));

        PROVIDER.answers(422);
        List<UUID> rejected = pay(1);
        eventually().until(() -> database.texts("select id from dead_letter").size() == 1);
        PROVIDER.accepts();
        String id = database.texts("select id from dead_letter").getFirst();
        operator.call("POST", "/dead-letters/" + id + "/replay", "{}").expect(200);
        awaitSent(rejected);

        // The service retries after most failures, so only its log shows that none occurred.
        assertThat(log).doesNotContain("prepared statement");
      } finally {
        stopInstances();
      }
    }
  }
}
