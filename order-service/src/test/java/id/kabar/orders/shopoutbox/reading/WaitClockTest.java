package id.kabar.orders.shopoutbox.reading;

import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.orders.shopoutbox.report.AddressHash;
import id.kabar.orders.shopoutbox.table.Row;
import id.kabar.orders.shopoutbox.table.Schedule;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class WaitClockTest {

  private static final long START = 1_000_000;

  private final WaitClock clock = new WaitClock(Duration.ofSeconds(10));
  private final Row row =
      new Row(
          1,
          0,
          "refund",
          "A",
          new Schedule.Postponed(START + 1000, START, 4000),
          AddressHash.NONE,
          null,
          0,
          false,
          null);

  @Test
  void rowExpiresWhileTheReaderKeepsUp() {
    clock.polled(START);
    clock.polled(START + 5999);
    assertThat(clock.isExpired(row)).isFalse();

    clock.polled(START + 6000);
    assertThat(clock.isExpired(row)).isTrue();
  }

  @Test
  void backlogDoesNotCount() {
    clock.polled(START);
    clock.fellBehind();
    clock.polled(START + 7000);
    clock.polled(START + 8000);

    assertThat(clock.postpone(row, "").waited()).isEqualTo(5000);
  }

  @Test
  void frozenInstanceDoesNotCountItsPause() {
    clock.polled(START);
    clock.polled(START + 60_000);

    assertThat(clock.postpone(row, "").waited()).isEqualTo(4000);
  }
}
