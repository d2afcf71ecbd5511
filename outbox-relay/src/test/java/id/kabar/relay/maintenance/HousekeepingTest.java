package id.kabar.relay.maintenance;

import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.relay.Settings;
import id.kabar.relay.monitoring.OutboxMonitor;
import id.kabar.relay.publish.Broker;
import id.kabar.support.tasks.PeriodicTasks;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.mockito.stubbing.Answer;
import org.springframework.jdbc.core.simple.JdbcClient;

class HousekeepingTest {

  @Test
  void taskKeepsRunningAfterItsOwnFailureWhileAllOthersHang() {
    var release = new CompletableFuture<Void>();
    Answer<Void> hang = _ -> release.join();
    OutboxMonitor monitor = mock();
    doAnswer(hang).when(monitor).measure();
    doAnswer(hang).when(monitor).last();
    Broker broker = mock();
    when(broker.refresh()).thenThrow(new IllegalStateException("Kafka is unavailable"));
    var housekeeping =
        new Housekeeping(
            mock(JdbcClient.class, hang),
            monitor,
            broker,
            mock(),
            Settings.of("topics.refresh=1ms"),
            new PeriodicTasks(System::nanoTime));

    housekeeping.start();

    try {
      verify(broker, timeout(30_000).atLeast(20)).refresh();
    } finally {
      housekeeping.stop();
      release.complete(null);
    }
  }
}
