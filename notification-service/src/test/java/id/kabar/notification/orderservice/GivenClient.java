package id.kabar.notification.orderservice;

import java.time.Clock;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.ssl.DefaultSslBundleRegistry;

/** Creates the client for tests in other packages. */
public final class GivenClient {

  private GivenClient() {}

  /** Takes settings without the prefix {@code notification}, such as {@code orders.url}. */
  public static OrderServiceClient with(Map<String, String> settings) {
    var binder = new Binder(new MapConfigurationPropertySource(settings));
    return new LongTimeoutClient(
        binder.bindOrCreate("orders", OrderServiceSettings.class),
        new DefaultSslBundleRegistry(),
        Clock.systemUTC());
  }

  public static OrderService orders(OrderServiceClient client) {
    return new OrderService(client);
  }
}
