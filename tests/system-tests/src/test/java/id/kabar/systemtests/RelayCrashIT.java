package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.RELAY;
import static id.kabar.systemtests.Provider.Delivery.ONE_EMAIL;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.OnlyInProof;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** K-1 and K-6 while relays come, go and die: nothing is lost, and repeats are the exception. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
class RelayCrashIT {

  private static final String OTHER_RELAY = RELAY + "#2";

  @Test
  void eventSentByARelayThatDiesBeforeItSettlesIsSentAgainAndMailedOnce(Kabar kabar) {
    leaveAllToOneRelay(kabar);
    Purchase purchase = kabar.shop().place();

    try (RowLock settling = payAndHoldItsSettling(kabar, purchase)) {
      kabar.awaitRecords(purchase, 1);
      settling.awaitVictim();
      kabar.kill(RELAY);
      settling.endVictims(); // as if the relay had not come to send its settlement
    }
    kabar.thaw(OTHER_RELAY);

    kabar.awaitRecords(purchase, 2);
    kabar.awaitConsumed();
    assertThat(kabar.provider().delivered(kabar.eventOf(purchase)).counts()).isEqualTo(ONE_EMAIL);
  }

  @Test
  @OnlyInProof(name = "scenarios", coveredBy = "CrashIT")
  void relayFrozenPastItsLockLosesItToAnotherAndChangesNothingWhenItThaws(Kabar kabar) {
    leaveAllToOneRelay(kabar);
    Purchase purchase = kabar.shop().place();

    try (RowLock settling = payAndHoldItsSettling(kabar, purchase)) {
      settling.awaitVictim();
      kabar.freeze(RELAY);
      // A claim that its other worker has already sent would get the event next.
      kabar.databases().endUnblockedRelaySessions();
      settling.endVictims(); // as its silence would end it in the middle of a round
    }
    kabar.thaw(OTHER_RELAY);
    kabar.awaitRecords(purchase, 2);
    kabar.awaitPublished();
    kabar.thaw(RELAY);

    kabar.awaitHealthy(RELAY);
    kabar.awaitConsumed();
    assertThat(kabar.recordsOf(purchase)).hasSize(2);
    assertThat(kabar.provider().delivered(kabar.eventOf(purchase)).counts()).isEqualTo(ONE_EMAIL);
  }

  @Test
  @OnlyInProof(name = "scenarios", coveredBy = "ReplicasIT")
  void relaysThatComeAndGoInOrderNeverPublishAnEventTwice(Kabar kabar) {
    int repeats = kabar.figures().duplicates();
    int before = kabar.figures().records();

    Load load = new Load(kabar.shop(), 40);
    try (load) {
      kabar.scale(RELAY, 1);
      kabar.awaitPaid(load, load.paid() + 40);
      kabar.scale(RELAY, 3);
      kabar.awaitPaid(load, load.paid() + 40);
      kabar.scale(RELAY, 2);
      kabar.awaitPaid(load, Math.max(300, load.paid() + 20));
    }
    // relays that start take processors from a shop that has just begun: it may ask to come back
    assertThat(load.refusals())
        .allSatisfy(refusal -> assertThat(refusal).containsPattern("returned HTTP (408|503)"));
    kabar.awaitConsumed();

    assertThat(kabar.figures().records()).isGreaterThanOrEqualTo(before + 300);
    assertThat(kabar.figures().duplicates()).isEqualTo(repeats);
  }

  /** That has just settled an event, so it will not try whether it can before it sends the next. */
  private static void leaveAllToOneRelay(Kabar kabar) {
    kabar.freeze(OTHER_RELAY);
    kabar.shop().buy();
    kabar.awaitPublished();
  }

  /** The relay can claim and send the event, but not settle it while the returned lock is held. */
  private static RowLock payAndHoldItsSettling(Kabar kabar, Purchase purchase) {
    try (RowLock _ = kabar.databases().lockBuckets()) {
      kabar.shop().pay(purchase);
      return kabar.databases().lockEvent(kabar.eventOf(purchase));
    }
  }
}
