package id.kabar.relay.wakeup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.publish.GivenRelay;
import id.kabar.relay.publish.GivenTopic;
import id.kabar.testservers.PgBouncer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** A relay whose database lies behind a real PgBouncer; needs Debian's package pgbouncer. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class PgBouncerIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void relayBehindATransactionPoolerPublishesWithoutNotifications(CapturedOutput log) {
    try (PgBouncer bouncer = PgBouncer.start(outbox.relay(), "transaction");
        GivenRelay relay =
            new GivenRelay(
                    outbox.through(bouncer.database().jdbcUrl()),
                    topic,
                    "wake-up.test-interval=1s",
                    "wake-up.test-timeout=500ms")
                .start()) {
      await().until(() -> relay.listener.isFailing());
      outbox.append("a");
      outbox.awaitPublished();
      assertThat(relay.database.outage()).isNull();
      assertThat(log).doesNotContain("prepared statement");

      bouncer.restart("session");

      await().until(() -> !relay.listener.isFailing());
      outbox.append("a");
      outbox.awaitPublished();
    }
  }
}
