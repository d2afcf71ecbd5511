package id.kabar.notification.sending.state;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.content.compose.GivenContent;
import id.kabar.notification.content.kinds.EmailKinds;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.settings.GivenSettings;
import io.github.resilience4j.circuitbreaker.CircuitBreakerRegistry;
import java.time.Clock;
import org.springframework.mock.env.MockEnvironment;

/** Routes for unit tests, with a sending state that starts active and is stored nowhere. */
public final class GivenRoutes {

  private static final EmailKinds KINDS = new GivenContent().kinds;

  private final CircuitBreakerRegistry breakers = CircuitBreakerRegistry.ofDefaults();
  private final SendingState sending =
      new SendingState(mock(), mock(), breakers, GivenSettings.notification());

  public SendingState sending() {
    return sending;
  }

  public Routes to(EmailProviders providers) {
    return to(providers, sending);
  }

  public Routes duringOutage(EmailProviders providers) {
    SendingState suspended = mock();
    when(suspended.needsFallback()).thenReturn(true);
    return to(providers, suspended);
  }

  private Routes to(EmailProviders providers, SendingState state) {
    return new Routes(
        providers,
        KINDS,
        state,
        breakers,
        GivenSettings.notification(),
        new MockEnvironment(),
        Clock.systemUTC());
  }
}
