package id.kabar.notification.recovery.reconciliation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;

import id.kabar.notification.recovery.reconciliation.ReconciliationReports.Status;
import id.kabar.notification.settings.ReconciliationSettings;
import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class TaskFailuresTest {

  private static final Status LATEST_RUN_SUCCEEDED =
      new Status(Instant.EPOCH, Instant.EPOCH, null, null, false, null, false, false);

  private final MockClock clock = new MockClock();
  private final TaskFailures failures =
      new TaskFailures(new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock));
  private final OverdueEvents events = ofAnIdleShop();

  @Test
  void taskCountsOnceItHasFailedForThirtySecondsWhateverItsCause() {
    failures.record("verify", "first cause");
    clock.addSeconds(29);
    failures.record("verify", "latest cause");
    failures.record("copy", "has just begun");
    assertThat(events.reconciliationFailure()).isEmpty();

    clock.addSeconds(1);

    assertThat(events.reconciliationFailure()).contains("latest cause");
  }

  @Test
  void onlyASuccessOfTheSameTaskRestartsTheTime() {
    failures.record("verify", "cause");
    clock.addSeconds(30);
    failures.clear("copy");
    assertThat(events.reconciliationFailure()).isPresent();

    failures.clear("verify");
    failures.record("verify", "cause");

    assertThat(events.reconciliationFailure()).isEmpty();
  }

  @Test
  void namesKafkaInPlainWords() {
    assertThat(Reconciler.causeOf(new TimeoutException("Call(callName=findCoordinator) timed out")))
        .isEqualTo("Kafka does not respond");
    assertThat(Reconciler.causeOf(new KafkaException(new IOException("Connection reset"))))
        .isEqualTo("Kafka request failed: Connection reset");
  }

  private OverdueEvents ofAnIdleShop() {
    var settings =
        new ReconciliationSettings(true, Duration.ofSeconds(5), Duration.ZERO, Duration.ZERO);
    var reports =
        spy(new ReconciliationReports(mock(), mock(), mock(), mock(), failures, settings));
    doReturn(LATEST_RUN_SUCCEEDED).when(reports).status();
    return new OverdueEvents(mock(), mock(), reports, settings);
  }
}
