package id.kabar.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.testservers.PgBouncer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A relay whose database lies behind a real PgBouncer; needs Debian's package pgbouncer. */
@Tag("slow")
class PgBouncerIT {

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void relayBehindATransactionPoolFindsItsDoorbellDeafAndRelaysAllTheSame() {
    try (PgBouncer bouncer = PgBouncer.start(outbox.relay(), "transaction");
        GivenRelay relay =
            new GivenRelay(
                    outbox.through(address(bouncer)),
                    topic,
                    "doorbell.test=1s",
                    "doorbell.patience=500ms")
                .start()) {
      await().until(() -> relay.doorbell.isDeaf());
      outbox.append("a");
      outbox.awaitPublished();
      assertThat(relay.database.outage()).isNull();

      bouncer.restart("session");

      await().until(() -> !relay.doorbell.isDeaf());
      outbox.append("a");
      outbox.awaitPublished();
    }
  }

  /** A proxy that pools transactions knows no prepared statement of another connection. */
  private static String address(PgBouncer bouncer) {
    return bouncer.database().jdbcUrl() + "?prepareThreshold=0";
  }
}
