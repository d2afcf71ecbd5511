package id.kabar.orders.shopoutbox.reading;

import static java.time.Duration.ZERO;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.orders.shopoutbox.connection.ShopConnection;
import id.kabar.orders.shopoutbox.connection.ShopOutboxSettings;
import id.kabar.orders.shopoutbox.reading.ShopOutboxReader.Poll;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReaderLoopTest {

  private final ShopConnection shop = mock();
  private final ShopOutboxReader reader = mock();
  private final Housekeeping housekeeping = mock();

  @ParameterizedTest
  @CsvSource({"APPLIED, 50, 0", "IDLE, 50, 50", "BLOCKED, 50, 1000", "BLOCKED, 2000, 2000"})
  void pauseDependsOnThePollAndTheInterval(Poll poll, long interval, long pause) {
    when(reader.poll(shop)).thenReturn(poll);
    ReaderLoop loop = loop(interval);

    assertThat(loop.pollUnlessIdle(shop)).hasMillis(pause);
    assertThat(loop.pollUnlessIdle(shop)).as("the next poll").hasMillis(pause);
  }

  @ParameterizedTest
  @CsvSource({"0, 30", "100, 2", "500, 10", "1400, 30"})
  void changesAreWrittenAfterEachBatchAndAtLeastEvery1500Millis(long pauseMillis, int writes) {
    ReaderLoop loop = loop(100);
    Duration pause = Duration.ofMillis(pauseMillis);
    long start = System.nanoTime();

    for (int poll = 0; poll < 30; poll++) {
      loop.writeChangesIfDue(shop, pause, start + poll * pause.toNanos());
    }

    verify(housekeeping, times(writes)).writeChanges(shop);
  }

  private ReaderLoop loop(long intervalMillis) {
    var settings =
        new ShopOutboxSettings("", "", "", ZERO, ZERO, ZERO, Duration.ofMillis(intervalMillis));
    return new ReaderLoop(settings, reader, housekeeping, mock(), new KabarOutage());
  }
}
