package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.PROVIDER;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.systemtests.Operator.Letter;
import id.kabar.systemtests.Shop.Purchase;
import id.kabar.testservers.OnlyInProof;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** kill -9 during a burst over SMTP, with the default concurrency settings. */
@ExtendWith(RunningKabar.class)
@Tag("slow")
@OnlyInProof(
    name = "scenarios",
    coveredBy = {
      "NotificationCrashIT",
      "MayBeSentWriterTest",
      "DispatcherTest",
      "ResultWriterTest"
    })
class BurstCrashIT {

  private static final int EMAILS = 120;
  private static final Map<String, String> REASON = Map.of("reason", "burst");

  @Test
  void leavesAtMostTenUnknownOutcomesAndNoDuplicate(Kabar kabar) {
    kabar.kill(NOTIFICATION);
    kabar.kill(PROVIDER);
    kabar.stack().folder().mailBySmtp(true);
    kabar.start(PROVIDER);
    kabar.start(NOTIFICATION);
    try {
      // Warms up TLS, so that no call reaches this stack's short timeout.
      kabar.awaitEmail(kabar.eventOf(kabar.shop().buy()));
      List<Purchase> purchases = killDuringBurst(kabar);

      Kabar.patiently("the inbox is empty").until(() -> waiting(kabar) == 0);
      List<Letter> unknown =
          purchases.stream()
              .flatMap(purchase -> kabar.operator().letterOf(purchase.orderId()).stream())
              .filter(letter -> letter.cause().equals("OUTCOME_UNKNOWN"))
              .toList();
      System.out.println("Unknown outcomes after kill -9: " + unknown.size());
      assertThat(unknown).hasSizeLessThanOrEqualTo(10);
      assertThat(purchases).allMatch(each -> kabar.provider().acceptedFor(each.email()) <= 1);
      unknown.stream()
          .filter(letter -> letter.state().equals("OPEN"))
          .forEach(letter -> kabar.operator().discard(letter, "checked at the mail server"));
    } finally {
      kabar.kill(NOTIFICATION);
      kabar.stack().folder().mailBySmtp(false);
    }
  }

  private static List<Purchase> killDuringBurst(Kabar kabar) {
    kabar.operator().service().post("/provider/pause", REASON);
    List<Purchase> purchases =
        IntStream.range(0, EMAILS).parallel().mapToObj(_ -> kabar.shop().buy()).toList();
    Kabar.patiently("all emails wait").until(() -> waiting(kabar) >= EMAILS);
    int accepted = kabar.provider().acceptedInAll();
    kabar.provider().breaks("{\"mode\":\"delay\",\"delayMillis\":400}");
    kabar.operator().service().post("/provider/resume", REASON);

    Kabar.patiently("sending has ramped up")
        .pollInterval(Duration.ofMillis(20))
        .until(() -> kabar.provider().acceptedInAll() >= accepted + EMAILS / 3);
    // The calls end in waves, and a kill between two waves would interrupt none.
    kabar.provider().breaks("{\"mode\":\"delay\",\"delayMillis\":2000}");
    Instant rampedUp = Instant.now();
    Kabar.patiently("the next calls are in flight")
        .pollInterval(Duration.ofMillis(20))
        .until(() -> kabar.databases().inFlightSince(rampedUp) >= 3);
    kabar.kill(NOTIFICATION);

    assertThat(kabar.databases().unsent(purchases.stream().map(Purchase::orderId).toList()))
        .isGreaterThan(10);
    // Counted before the restart, after which delivery reports can resolve them.
    long handedOver =
        purchases.stream().map(kabar::eventOf).filter(kabar.databases()::mayBeSent).count();
    System.out.println("Recorded as may be sent at the kill: " + handedOver);
    assertThat(handedOver).isBetween(1L, 10L);
    kabar.provider().works();
    kabar.start(NOTIFICATION);
    return purchases;
  }

  private static int waiting(Kabar kabar) {
    return kabar.operator().service().get("/provider").required("waiting").asInt();
  }
}
