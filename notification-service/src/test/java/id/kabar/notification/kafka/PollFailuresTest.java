package id.kabar.notification.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import io.micrometer.core.instrument.MockClock;
import io.micrometer.core.instrument.simple.SimpleConfig;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.kafka.event.ConsumerRetryAuthEvent;
import org.springframework.kafka.listener.MessageListenerContainer;
import org.xerial.snappy.SnappyError;
import org.xerial.snappy.SnappyErrorCode;

@ExtendWith(OutputCaptureExtension.class)
class PollFailuresTest {

  private final Exception corrupt = new KafkaException("Record batch is corrupt");
  private final MockClock clock = new MockClock();
  private final PollFailures failures =
      new PollFailures(new SimpleMeterRegistry(SimpleConfig.DEFAULT, clock));

  @Test
  void repeatedFailureIsReportedUntilItStops() {
    fail(3, 1, corrupt);
    assertThat(failures.persistent().get("order-paid")).contains("Record batch is corrupt");

    clock.addSeconds(25);
    assertThat(failures.persistent()).isEmpty();
  }

  @Test
  void occasionalFailuresAreNotReported() {
    fail(2, 1, corrupt);
    assertThat(failures.persistent()).isEmpty();

    fail(5, 60, corrupt);
    assertThat(failures.persistent()).isEmpty();
  }

  @Test
  void logsOneStackTraceAndThenOneLineAMinute(CapturedOutput output) {
    fail(300, 1, corrupt);

    assertThat(output.getAll().lines())
        .filteredOn(line -> line.contains("order-paid failed to poll Kafka"))
        .hasSize(5);
    assertThat(output.getAll().lines())
        .filteredOn(line -> line.equals(corrupt.toString()))
        .hasSize(1);
  }

  @Test
  void namesTheFixIfSnappyCannotBeUnpacked() {
    fail(3, 1, new KafkaException(new SnappyError(SnappyErrorCode.FAILED_TO_LOAD_NATIVE_LIBRARY)));

    assertThat(failures.persistent().get("order-paid")).contains("noexec", "java.io.tmpdir");
  }

  @Test
  void namesTheFixIfAnotherApplicationHoldsTheGroup() {
    fail(3, 1, new InconsistentGroupProtocolException("incompatible"));

    assertThat(failures.persistent().get("order-paid"))
        .contains("Another application", "assignor")
        .doesNotContain("restart");
  }

  @ParameterizedTest
  @CsvSource({"AUTHENTICATION, credentials", "AUTHORIZATION, Grant Read"})
  void deniedAccessIsReported(ConsumerRetryAuthEvent.Reason reason, String fix) {
    MessageListenerContainer container = mock();
    when(container.getListenerId()).thenReturn("order-events");

    for (int attempt = 0; attempt < 3; attempt++) {
      clock.addSeconds(11);
      failures.onAccessDenied(new ConsumerRetryAuthEvent(container, container, reason));
    }

    assertThat(failures.persistent().get("order-events")).contains(fix);
  }

  private void fail(int times, int secondsApart, Exception failure) {
    for (int i = 0; i < times; i++) {
      clock.addSeconds(secondsApart);
      failures.add("order-paid", failure);
    }
  }
}
