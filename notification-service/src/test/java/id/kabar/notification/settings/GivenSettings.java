package id.kabar.notification.settings;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.convert.ApplicationConversionService;

/** Settings as delivered, but for those that a test names: names and values in turn. */
public final class GivenSettings {

  private GivenSettings() {}

  public static EmailSettings email(String... namesAndValues) {
    return read("email", EmailSettings.class, namesAndValues);
  }

  public static NotificationSettings notification(String... namesAndValues) {
    return read("notification", NotificationSettings.class, namesAndValues);
  }

  /** Reads them as the service does. */
  private static <T> T read(String prefix, Class<T> type, String... namesAndValues) {
    Map<String, String> properties = new HashMap<>(Map.of("email.from", "no-reply@kabar.id"));
    for (int i = 0; i < namesAndValues.length; i += 2) {
      properties.put(prefix + "." + namesAndValues[i], namesAndValues[i + 1]);
    }
    return new Binder(
            List.of(new MapConfigurationPropertySource(properties)),
            null,
            ApplicationConversionService.getSharedInstance(),
            null)
        .bindOrCreate(prefix, type);
  }
}
