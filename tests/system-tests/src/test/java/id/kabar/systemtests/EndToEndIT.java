package id.kabar.systemtests;

import static id.kabar.systemtests.Kabar.NOTIFICATION;
import static id.kabar.systemtests.Kabar.RELAY;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.faulttesting.history.Figures;
import id.kabar.systemtests.Shop.Purchase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The quick tier's test of the whole product, with every service in a process of its own. */
@ExtendWith(RunningKabar.class)
class EndToEndIT {

  @Test
  void eachPaymentGetsOneEmailAlthoughARelayAndTheConsumerAreKilled(Kabar kabar) {
    int mailedBefore = kabar.figures().mailed();
    // The provider responds late, so the consumer dies with emails accepted and not yet recorded.
    kabar.provider().breaks("{\"mode\":\"delay\",\"delayMillis\":1500,\"afterAccepting\":true}");
    List<Purchase> purchases = new ArrayList<>(buy(kabar, 10));

    kabar.kill(RELAY);
    purchases.addAll(buy(kabar, 10));
    kabar.awaitEmail(kabar.eventOf(purchases.getLast()));
    kabar.kill(NOTIFICATION);
    purchases.addAll(buy(kabar, 10));

    Figures history = kabar.settle().figures();
    assertThat(history.mailed()).isEqualTo(mailedBefore + 30);
    assertThat(purchases)
        .allSatisfy(each -> assertThat(kabar.provider().acceptedFor(each.email())).isOne());
  }

  private static List<Purchase> buy(Kabar kabar, int orders) {
    return Stream.generate(kabar.shop()::buy).limit(orders).toList();
  }
}
