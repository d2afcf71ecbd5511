package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;

class AvailabilityTest {

  private static final Instant NOON = Instant.parse("2026-12-18T12:00:00Z");

  private Instant wall = NOON;
  private Duration running = Duration.ZERO;
  private final Clock clock = ((InstantSource) () -> wall).withZone(ZoneOffset.UTC);
  private final Availability kafka = new Availability("Kafka", clock, () -> running.toNanos());

  @Test
  void clockThatIsSetBackProlongsNoOutage() {
    kafka.failed("connection refused");
    wall = NOON.minus(Duration.ofHours(1));
    running = Duration.ofSeconds(31);

    assertThat(kafka.noFailureFor(Duration.ofSeconds(30))).isTrue();
    assertThat(kafka.outage().since()).isEqualTo(wall.minusSeconds(31));
  }

  @Test
  void serverThatNeverFailedIsAvailable() {
    assertThat(kafka.noFailureFor(Duration.ofDays(1))).isTrue();
    assertThat(kafka.outage()).isNull();
  }
}
