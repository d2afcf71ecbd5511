package id.kabar.support.settings;

import java.util.Map;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Makes {@code server.address} the default address of a separate management port. Spring Boot would
 * open that port on every interface.
 */
final class ManagementAddress implements EnvironmentPostProcessor {

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    Binder settings = Binder.get(environment);
    int port = settings.bind("management.server.port", Integer.class).orElseGet(() -> -1);
    int serverPort = settings.bind("server.port", Integer.class).orElseGet(() -> 8080);
    // Spring Boot rejects a management address if both share one port.
    if (port == 0 || (port > 0 && port != serverPort)) {
      settings
          .bind("server.address", String.class)
          .map(
              it ->
                  new MapPropertySource(
                      "management address", Map.of("management.server.address", it)))
          .ifBound(environment.getPropertySources()::addLast);
    }
  }
}
