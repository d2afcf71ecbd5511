package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import id.kabar.localstack.servers.Ports;
import id.kabar.relay.Proof;
import id.kabar.relay.Settings;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.testservers.TestKafka;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Servers that hang, or are not there yet. */
@Tag("slow")
class OutageIT {

  /** Longer than a batch may take. */
  private static final Duration OUTAGE =
      Duration.ofSeconds(Proof.size("kabar.outage.seconds", 3, 120));

  /**
   * Half of the shortest default timeout of a call to Kafka, which must not be what ends a wait.
   */
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private static final String[] QUICK = {
    "timeouts.max-block=500ms",
    "timeouts.delivery=1s",
    "timeouts.batch=1500ms",
    "timeouts.session=5m", // so that only the relay can end a batch
    "health.sample-interval=200ms"
  };

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  void hangingBrokerCostsNoAttemptAndBlocksNeitherBatchesNorShutdown() {
    try (GivenRelay relay = new GivenRelay(outbox, topic, QUICK).start();
        GivenRelay later = new GivenRelay(outbox, topic)) {
      outbox.append("key-1");
      outbox.awaitPublished();

      TestKafka.shared().freeze();
      try {
        outbox.appendMany(20, 10);
        outbox.execute("notify outbox");
        await("the batches end although the broker hangs")
            .atMost(MAX_WAIT)
            .until(() -> relay.broker.outage() != null && outbox.batchesInFlight() == 0);
        await("no event spends an attempt during the outage")
            .during(OUTAGE)
            .atMost(OUTAGE.plusSeconds(30))
            .until(() -> outbox.number("select sum(attempts) from outbox_event") == 0);
        assertThat(outbox.pending()).isEqualTo(200);

        assertTimeoutPreemptively(MAX_WAIT, relay::stop);
        assertThat(outbox.batchesInFlight()).isZero();
      } finally {
        TestKafka.shared().thaw();
      }

      later.start();
      outbox.awaitPublished();
      assertThat(GivenTopic.firstArrivals(topic.messages())).isEqualTo(outbox.archivedByKey());
    }
  }

  @Test
  void relayWaitsForTheTablesAndReportsIt() {
    GivenOutbox early = GivenOutbox.withoutTables();
    try (GivenRelay relay = new GivenRelay(early, topic, "health.sample-interval=200ms").start()) {
      await().until(() -> relay.database.outage() != null);
      assertThat(relay.database.outage().reason()).contains("the outbox tables do not exist yet");
      assertThat(relay.meters.get("outbox.pending").gauge().value()).as("unknown").isNaN();

      early.migrate();
      early.append("a");

      early.awaitPublished();
      await().until(() -> relay.database.outage() == null);
    }
  }

  @Test
  void relayStartsWithoutABroker() {
    outbox.append("a");
    Map<String, Object> nobody = Map.of("bootstrap.servers", "localhost:" + Ports.free());
    try (GivenRelay relay =
        new GivenRelay(outbox, Settings.routing(topic, QUICK), nobody).start()) {
      await().until(() -> relay.broker.outage() != null);

      assertThat(relay.broker.reachable()).isFalse();
      assertThat(outbox.batchesInFlight()).as("no lock is held meanwhile").isZero();
      assertThat(outbox.number("select sum(attempts) from outbox_event")).isZero();
    }
  }
}
