package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.ServerProcess;
import id.kabar.relay.Proof;
import id.kabar.relay.RelayProcess;
import id.kabar.relay.outbox.GivenOutbox;
import id.kabar.relay.publish.GivenTopic.Message;
import id.kabar.testservers.OnlyInProof;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real relay processes, killed at random and frozen in the middle of a batch. */
@Tag("slow")
class CrashIT {

  private static final int KILLS = Integer.getInteger("kabar.crash.kills", 20);
  private static final int KEYS = 1000;

  /** Of each key, between two kills. */
  private static final int EVENTS = 10;

  private static final int BATCH = 500;

  private final GivenOutbox outbox = GivenOutbox.fresh();
  private final GivenTopic topic = GivenTopic.fresh();

  @Test
  @OnlyInProof(name = "outbox")
  void relaysKilledAtRandomLoseNothingAndKeepTheOrderOfEveryKey() {
    Random random = new Random(Proof.seed("kabar.crash.seed"));
    List<ServerProcess> relays = new ArrayList<>();
    try {
      for (int kill = 0; kill < KILLS; kill++) {
        while (relays.size() < Math.min(2, KILLS - kill)) {
          relays.add(launch(topic, "relay.batch.size=" + BATCH, "relay.batch.max-size=" + BATCH));
        }
        long published = outbox.archived();
        outbox.appendMany(KEYS, EVENTS);
        await().until(() -> outbox.archived() > published + KEYS);
        relays.remove(random.nextInt(relays.size())).kill();
      }
    } finally {
      relays.forEach(ServerProcess::kill);
    }
    assertThat(outbox.pending()).as("killed in the middle of the work").isPositive();
    try (GivenRelay last = new GivenRelay(outbox, topic).start()) {
      outbox.awaitPublished();
      assertThat(last.broker.outage()).isNull();
    }

    int total = KILLS * KEYS * EVENTS;
    List<Message> messages = topic.messages();
    int duplicates = messages.size() - total;
    System.out.printf("%d events, %d kills, %d duplicates%n", total, KILLS, duplicates);
    assertThat(duplicates).as("what was in flight").isLessThanOrEqualTo(KILLS * 2 * BATCH);
    assertThat(outbox.archived()).isEqualTo(total);
    assertThat(GivenTopic.firstArrivals(messages)).isEqualTo(outbox.archivedByKey());
  }

  @Test
  void relayFrozenInABatchLosesItsLocksAtTheSessionTimeout() {
    UUID event = outbox.append("a");
    try (ServerProcess frozen =
            launch(
                GivenTopic.thatConfirmsNothing(),
                "relay.timeouts.max-block=1s",
                "relay.timeouts.delivery=2s",
                "relay.timeouts.batch=2500ms",
                "relay.timeouts.session=3s");
        GivenRelay successor = new GivenRelay(outbox, topic)) {
      await().until(() -> outbox.batchesInFlight() > 0);
      frozen.freeze();
      successor.start();
      outbox.awaitPublished();

      frozen.thaw();
      await().until(() -> frozen.hasLogged("PostgreSQL is unavailable"));
    }
    assertThat(topic.ids()).containsExactly(event);
    assertThat(outbox.archived()).isEqualTo(1);
  }

  /** Nobody talks to it over HTTP: it starts in two thirds of the time. */
  private ServerProcess launch(GivenTopic topic, String... settings) {
    List<String> all = new ArrayList<>(List.of(settings));
    all.add("relay.routes.OrderPaid=" + topic.name());
    all.add("spring.main.web-application-type=none");
    all.add("spring.main.lazy-initialization=true");
    ServerProcess relay = RelayProcess.of(outbox, all.toArray(String[]::new));
    relay.launch();
    return relay;
  }
}
