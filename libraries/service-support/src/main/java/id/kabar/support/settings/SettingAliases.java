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
 * Accepts the older names of renamed settings. Each line of a service's {@value #FILE} reads {@code
 * documented-name=alias}; the code reads only the documented name. An alias yields to the
 * documented name in the same source, and overrides all lower sources.
 */
final class SettingAliases {

  static final String FILE = "META-INF/kabar/setting-aliases.properties";

  private SettingAliases() {}

  static void apply(MutablePropertySources sources, Properties aliases) {
    for (PropertySource<?> source : sources) {
      ConfigurationPropertySource relaxed = ConfigurationPropertySource.from(source);
      if (relaxed == null) {
        continue;
      }
      Map<String, Object> values = new HashMap<>();
      for (String name : aliases.stringPropertyNames()) {
        ConfigurationProperty set =
            relaxed.getConfigurationProperty(
                ConfigurationPropertyName.of(aliases.getProperty(name)));
        if (set != null) {
          values.put(name, OriginTrackedValue.of(set.getValue(), set.getOrigin()));
        }
      }
      if (!values.isEmpty()) {
        sources.addAfter(
            source.getName(),
            new OriginTrackedMapPropertySource("aliases in " + source.getName(), values));
      }
    }
  }

  static Properties load() {
    try {
      return PropertiesLoaderUtils.loadAllProperties(FILE);
    } catch (IOException e) {
      throw new UncheckedIOException("Failed to read " + FILE, e);
    }
  }
}
