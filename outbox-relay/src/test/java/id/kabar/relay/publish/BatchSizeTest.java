package id.kabar.relay.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

import id.kabar.relay.Settings;
import id.kabar.relay.outbox.Claim;
import id.kabar.relay.outbox.Claim.Event;
import java.util.Collections;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BatchSizeTest {

  private static final Event EVENT = mock(Event.class);

  private final BatchSize size = new BatchSize(Settings.defaults());

  @Test
  void growsWhileClaimsAreFullAndNoLonger() {
    size.learn(claim(500, 8, true, false));
    assertThat(size.events()).isEqualTo(1000);
    size.learn(claim(1000, 8, true, false));
    size.learn(claim(2000, 8, true, false));
    assertThat(size.events()).isEqualTo(2000);

    size.learn(claim(3, 2, false, false));
    assertThat(size.events()).isEqualTo(500);
  }

  @Test
  void claimsLittleMoreThanPayloadsAllow() {
    size.learn(claim(48, 8, true, true));
    assertThat(size.events()).isEqualTo(96);

    size.learn(claim(1, 1, true, true));
    assertThat(size.events()).as("an event of each bucket").isEqualTo(8);
  }

  @Test
  void growsAgainOnceBytesAreNotTheBound() {
    size.learn(claim(8, 8, true, true));
    size.learn(claim(16, 3, true, false));

    assertThat(size.events()).isEqualTo(32);
  }

  @Test
  void takesMoreBucketsWhileManyWaitWithFewEventsEach() {
    assertThat(size.buckets()).isEqualTo(8);
    size.learn(claim(20, 8, true, false));
    assertThat(size.buckets()).isEqualTo(16);
    size.learn(claim(125, 16, true, false));
    size.learn(claim(60, 32, true, false));
    assertThat(size.buckets()).as("half of all at most").isEqualTo(32);

    size.learn(claim(60, 17, false, false));
    assertThat(size.buckets()).as("as long as more than half of them are found").isEqualTo(32);
    IntStream.range(0, 16).forEach(_ -> size.learn(claim(60, 16, false, false)));
    assertThat(size.buckets()).isEqualTo(16);
    IntStream.range(0, 32).forEach(_ -> size.learn(claim(0, 0, false, false)));
    assertThat(size.buckets()).isEqualTo(8);
  }

  @Test
  void keepsItsBucketsWhileOtherWorkersWinMostClaims() {
    size.learn(claim(20, 8, true, false));
    for (int turn = 0; turn < 20; turn++) {
      IntStream.range(0, 3).forEach(_ -> size.learn(claim(0, 0, false, false)));
      assertThat(size.buckets()).isEqualTo(16);
      size.learn(claim(14, 13, false, false));
    }
  }

  @Test
  void takesFewBucketsWhereTheseFillABatch() {
    size.learn(claim(126, 8, true, false));
    assertThat(size.buckets()).as("far enough from a batch").isEqualTo(8);

    size.learn(claim(8, 8, true, false));
    size.learn(claim(250, 16, true, false));
    assertThat(size.buckets()).as("not halved again at once").isEqualTo(16);
    size.learn(claim(251, 16, true, false));
    assertThat(size.buckets()).isEqualTo(8);
  }

  @Test
  void takesFewBucketsWherePayloadsAreLarge() {
    size.learn(claim(8, 8, true, false));
    size.learn(claim(16, 16, true, true));

    assertThat(size.buckets()).isEqualTo(8);
  }

  private static Claim claim(int events, int buckets, boolean full, boolean byteLimited) {
    return new Claim(Collections.nCopies(events, EVENT), buckets, full, byteLimited);
  }
}
