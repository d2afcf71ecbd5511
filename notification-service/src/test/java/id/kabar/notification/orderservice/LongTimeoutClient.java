package id.kabar.notification.orderservice;

import java.time.Duration;
import java.time.InstantSource;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Primary;

/**
 * Waits long for every response. The service allows as little as a second, which WireMock can
 * exceed on a busy machine.
 */
@Primary
public class LongTimeoutClient extends OrderServiceClient {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  LongTimeoutClient(OrderServiceSettings settings, SslBundles bundles, InstantSource clock) {
    super(settings, bundles, clock);
  }

  @Override
  public <T> T get(Class<T> type, Duration timeout, String uriTemplate, Object... variables) {
    return super.get(type, TIMEOUT, uriTemplate, variables);
  }

  @Override
  public <T> T list(Class<T> type, Duration timeout, String uriTemplate, Object... variables) {
    return super.list(type, TIMEOUT, uriTemplate, variables);
  }

  @Override
  public void post(Object body, Duration timeout, String uriTemplate, Object... variables) {
    super.post(body, TIMEOUT, uriTemplate, variables);
  }
}
