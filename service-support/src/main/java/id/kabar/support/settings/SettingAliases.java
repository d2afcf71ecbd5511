package id.kabar.support.settings;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Gives released settings a second, standard name. Each line of a service's {@value #FILE} reads
 * {@code standard-name=released-name}. An alias has the precedence of the source that sets it.
 */
final class SettingAliases {

  static final String FILE = "META-INF/kabar/setting-aliases.properties";

  private SettingAliases() {}

  static void apply(MutablePropertySources sources) {
    Properties aliases = load();
    for (PropertySource<?> source : sources) {
      ConfigurationPropertySource relaxed = ConfigurationPropertySource.from(source);
      if (relaxed == null) {
        continue;
      }
      Map<String, Object> values = new HashMap<>();
      for (String alias : aliases.stringPropertyNames()) {
        ConfigurationProperty set =
            relaxed.getConfigurationProperty(ConfigurationPropertyName.of(alias));
        String released = aliases.getProperty(alias);
        if (set == null) {
          set = relaxed.getConfigurationProperty(ConfigurationPropertyName.of(released));
        }
        if (set != null) {
          var value = OriginTrackedValue.of(set.getValue(), set.getOrigin());
          values.put(alias, value);
          values.put(released, value);
        }
      }
      if (!values.isEmpty()) {
        sources.addBefore(
            source.getName(),
            new OriginTrackedMapPropertySource("aliases in " + source.getName(), values));
      }
    }
  }

  private static Properties load() {
    try {
      return PropertiesLoaderUtils.loadAllProperties(FILE);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read " + FILE, e);
    }
  }
}
