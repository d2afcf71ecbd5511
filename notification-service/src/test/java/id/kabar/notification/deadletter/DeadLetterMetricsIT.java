package id.kabar.notification.deadletter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.store.Cause;
import id.kabar.notification.store.GivenStore;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.dao.QueryTimeoutException;

@Tag("slow")
@Tag("sql")
class DeadLetterMetricsIT {

  @AutoClose private static final GivenStore store = new GivenStore(GivenStore.migratedDatabase());

  private final MeterRegistry meters = new SimpleMeterRegistry();

  @BeforeAll
  static void givenARejectionAndAnOutage() {
    for (Cause cause : new Cause[] {Cause.REJECTED, Cause.PROVIDER_UNAVAILABLE}) {
      store.enqueue(GivenStore.receipt());
      store.deadLetter(store.claim().getFirst(), cause);
    }
  }

  @Test
  void deadLetterThatKabarWillRetryIsOpenButNeedsNoAttention() {
    new DeadLetterMetrics(store.jdbc, store.create(DeadLetterQueries.class), meters).sample();

    assertThat(gauge("open")).isEqualTo(2);
    assertThat(gauge("needing_attention")).isEqualTo(1);
  }

  @Test
  void openDeadLettersAreCountedEvenIfTheOtherCountTimesOut() {
    DeadLetterQueries slow = mock();
    when(slow.countNeedingPerson()).thenThrow(new QueryTimeoutException("too many"));

    assertThatThrownBy(new DeadLetterMetrics(store.jdbc, slow, meters)::sample)
        .isInstanceOf(QueryTimeoutException.class);

    assertThat(gauge("open")).isEqualTo(2);
    assertThat(gauge("needing_attention")).isNaN();
  }

  private double gauge(String name) {
    return meters.get("notification.dead_letters." + name).gauge().value();
  }
}
