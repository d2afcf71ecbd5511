package id.kabar.notification.sending.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.sending.GivenEmails;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RouteTest {

  private final Route route =
      new Route(GivenEmails.provider("smtp", (_, _) -> "id"), new GivenRoutes().sending(), 4);

  @Test
  void claimsAgainOnceOnlyHalfAsManyEmailsWaitAsThereArePermits() throws InterruptedException {
    List<Thread> emails =
        Stream.generate(() -> Thread.startVirtualThread(route::acquirePermit)).limit(7).toList();
    await().pollInterval(Duration.ofMillis(5)).until(() -> route.claimLimit() == 0);

    route.releasePermit();

    assertThat(route.claimLimit()).isEqualTo(8);
    route.releasePermit();
    route.releasePermit();
    for (Thread email : emails) {
      email.join();
    }
  }
}
