package id.kabar.notification.sending.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.sending.GivenEmails;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class RouteTest {

  private final Route route =
      new Route(GivenEmails.provider("smtp", (_, _) -> "id"), new GivenRoutes().sending(), 4);

  @Test
  void claimsAgainOnceOnlyHalfAsManyEmailsWaitAsThereArePermits() {
    assertThat(route.claimLimit(7)).isZero();
    assertThat(route.claimLimit(6)).isEqualTo(8);
  }

  @Test
  void callBeyondTheLimitWaitsForAPermit() throws InterruptedException {
    takeAllPermits();
    Thread fifth = Thread.startVirtualThread(route::acquirePermit);
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> fifth.getState() == Thread.State.WAITING || !fifth.isAlive());
    assertThat(fifth.isAlive()).isTrue();

    route.releasePermit();

    assertThat(fifth.join(Duration.ofMinutes(1))).isTrue();
  }

  @Test
  void batchesAreLargerOnlyWhileCallsAreQuick() {
    route.onCallEnded(Duration.ofMillis(100));
    assertThat(route.claimLimit(9)).isZero();
    assertThat(route.claimLimit(8)).isEqualTo(12);

    route.onCallEnded(Duration.ofSeconds(5));
    assertThat(route.claimLimit(0)).isEqualTo(8);
  }

  @Test
  void emailsHaveTimeToSpareOnlyWhileQuickCallsHoldAllPermits() {
    route.onCallEnded(Duration.ofMillis(100));
    assertThat(route.timeToSpare()).isZero();

    takeAllPermits();
    assertThat(route.timeToSpare()).hasMillis(100);

    route.onCallEnded(Duration.ofSeconds(5));
    assertThat(route.timeToSpare()).isZero();
  }

  private void takeAllPermits() {
    for (int i = 0; i < 4; i++) {
      route.acquirePermit();
    }
  }
}
