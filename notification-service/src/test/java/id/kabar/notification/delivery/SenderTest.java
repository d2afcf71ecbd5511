package id.kabar.notification.delivery;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.timeout;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import id.kabar.notification.delivery.Gate.Manual;
import id.kabar.notification.delivery.Gate.Position;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.notification.store.ClaimRequest;
import id.kabar.notification.store.Claims;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.support.TransactionTemplate;

/** How many emails an instance holds, which may die at any moment. */
class SenderTest {

  private static final Gate.Status OPEN =
      new Gate.Status(
          Position.OPEN, null, null, null, null, Manual.AUTOMATIC, null, null, Duration.ZERO);

  /** Its claims would say that each of them may have been accepted. */
  @ParameterizedTest
  @CsvSource({"http, 8", "smtp, 4"})
  void emailsAreClaimedAheadOnlyForAProviderThatRemembersKeys(String provider, int claimed) {
    Claims claims = mock();
    Gate gate = mock();
    when(gate.status()).thenReturn(OPEN);
    when(gate.places()).thenReturn(4);
    Sender sender =
        new Sender(
            mock(),
            claims,
            mock(),
            mock(),
            mock(Delivery.class),
            gate,
            mock(TransactionTemplate.class),
            GivenSettings.notification("in-flight", "4"),
            GivenSettings.email("provider", provider));
    sender.start();
    verify(claims, timeout(5_000).atLeastOnce())
        .claim(new ClaimRequest(claimed, Duration.ofSeconds(15), provider));
    sender.stop();
  }
}
