package id.kabar.relay;

import id.kabar.relay.publish.GivenTopic;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** The relay's settings as a test wants them, bound as the application binds them. */
public final class Settings {

  private Settings() {}

  public static RelaySettings defaults() {
    return of();
  }

  /** OrderPaid goes to this topic. */
  public static RelaySettings routing(GivenTopic topic, String... more) {
    return of(
        Stream.concat(Stream.of("routes.OrderPaid=" + topic.name()), Stream.of(more))
            .toArray(String[]::new));
  }

  /**
   * Binds these settings over the defaults.
   *
   * @param settings without their prefix, as in {@code workers=3}
   */
  public static RelaySettings of(String... settings) {
    Map<String, String> properties = new HashMap<>();
    for (String setting : settings) {
      String[] pair = setting.split("=", 2);
      properties.put("relay." + pair[0], pair[1]);
    }
    return new Binder(new MapConfigurationPropertySource(properties))
        .bindOrCreate("relay", RelaySettings.class);
  }
}
