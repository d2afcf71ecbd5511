package id.kabar.notification.sending;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.SeveralInstances;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An instance that shuts down completes its calls first, also those of a slow mail server. */
@Tag("slow")
class StopIT extends SeveralInstances {

  @Test
  void slowCallCompletesBeforeShutdown() {
    TestKafka.shared().createTopic(topic, 1); // as outbox-relay does
    start(
        "email.idempotency-keys=false",
        "email.timeout=25s",
        "notification.ledger.claim-lifetime=85s");
    PROVIDER.acceptsAfter(Duration.ofSeconds(13));
    UUID event = pay(1).getFirst();
    eventually().until(() -> PROVIDER.callsFor(event) == 1);

    instances.getFirst().close();

    assertThat(
            jdbc.sql("select state from processed_event where event_id = ?")
                .param(event)
                .query(String.class)
                .single())
        .isEqualTo("SENT");
  }
}
