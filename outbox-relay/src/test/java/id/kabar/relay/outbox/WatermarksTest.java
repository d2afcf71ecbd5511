package id.kabar.relay.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class WatermarksTest {

  private final Watermarks watermarks = new Watermarks(Duration.ofDays(1));

  @Test
  void positionIsSafeOnceAllTransactionsAreOverThatBeganBeforeItWasMarked() {
    watermarks.seen(100);
    Watermarks.Starts first = watermarks.starts();
    assertThat(first.wantTransaction()).isTrue();
    watermarks.seen(200);

    assertThat(watermarks.safe(first, 50, 60)).isZero();
    assertThat(watermarks.starts().wantTransaction()).as("one mark at a time").isFalse();
    assertThat(watermarks.safe(watermarks.starts(), 59, 0)).as("an older one runs").isZero();
    assertThat(watermarks.safe(watermarks.starts(), 60, 0))
        .as("seen before the marking transaction began")
        .isEqualTo(100);
    assertThat(watermarks.starts().wantTransaction()).as("for what came since").isTrue();
  }

  @Test
  void idleRelayWantsNoTransactions() {
    assertThat(watermarks.starts().wantTransaction()).isFalse();
  }

  @Test
  void watermarkStaysBelowWhatIsNotSafeAndNeverGoesBack() {
    watermarks.nothingDueBefore(3, 101, 0, 40);
    watermarks.nothingDueBefore(4, 21, 0, 40);
    assertThat(Arrays.copyOfRange(watermarks.starts().positions(), 3, 5)).containsExactly(40, 20);

    watermarks.nothingDueBefore(3, 31, 0, 100);
    assertThat(watermarks.starts().positions()[3]).isEqualTo(40);
  }

  @Test
  void watermarkHoldsForOneCountOfRejectedEventsThatHaveLeft() {
    watermarks.nothingDueBefore(3, 101, 0, 100);

    watermarks.nothingDueBefore(3, 21, 1, 100);

    assertThat(watermarks.starts().positions()[3]).as("where the next event is due").isEqualTo(20);
    assertThat(watermarks.starts().released()[3]).isEqualTo(1);
    watermarks.nothingDueBefore(3, 101, 0, 100);
    assertThat(watermarks.starts().positions()[3]).as("after a late word").isEqualTo(20);
  }

  @Test
  void sweepSearchesEachBucketInTurnFromItsFirstEvent() {
    Watermarks sweeping = new Watermarks(Duration.ZERO);
    for (int bucket = 0; bucket < Outbox.BUCKETS; bucket++) {
      sweeping.nothingDueBefore(bucket, 11, 0, 10);
    }
    Set<Integer> swept = new HashSet<>();
    for (int claim = 0; claim < Outbox.BUCKETS; claim++) {
      long[] starts = sweeping.starts().positions();
      assertThat(Arrays.stream(starts).filter(start -> start == 0)).hasSize(1);
      for (int bucket = 0; bucket < starts.length; bucket++) {
        if (starts[bucket] == 0) {
          swept.add(bucket);
        }
      }
    }
    assertThat(swept).hasSize(Outbox.BUCKETS);
  }
}
