package id.kabar.support.settings;

import id.kabar.support.configuration.SettingRules;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.logging.Log;
import org.springframework.boot.context.properties.source.ConfigurationProperty;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;

/** Stops the startup if a setting has an old name, or has lost characters in decoding. */
final class SettingsGuard {

  private static final String GARBLED =
      "The value of %s has characters that Java could not decode. Save it as UTF-8, and start the service with LANG=C.UTF-8 and without LC_ variables.";

  private SettingsGuard() {}

  /** Names every such setting, but no value, which may be a secret. */
  static void check(ConfigurableEnvironment environment, Log log) {
    List<String> faults = new ArrayList<>();
    SettingRules.successors()
        .forEach((old, successor) -> addUses(old, successor, environment, faults));
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> enumerable) {
        addGarbledValues(enumerable, environment, faults, log);
      }
    }
    if (!faults.isEmpty()) {
      throw new IllegalStateException(String.join("\n", faults));
    }
  }

  private static void addUses(
      String old, String successor, ConfigurableEnvironment environment, List<String> faults) {
    ConfigurationPropertyName name = ConfigurationPropertyName.of(old);
    for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
      ConfigurationProperty set = source.getConfigurationProperty(name);
      if (set != null) {
        faults.add(
            "The setting %s is no longer accepted. Rename it to %s (%s). Origin: %s"
                .formatted(old, successor, SettingRules.variable(successor), set.getOrigin()));
      }
    }
  }

  private static void addGarbledValues(
      EnumerablePropertySource<?> source,
      ConfigurableEnvironment environment,
      List<String> faults,
      Log log) {
    for (String name : source.getPropertyNames()) {
      if (source.getProperty(name) instanceof CharSequence value) {
        if (!SettingRules.isOfKabar(name)) {
          if (SettingRules.isGarbled(value.toString())) { // only a plugin might read it
            log.warn(GARBLED.formatted(name));
          }
        } else if (SettingRules.isGarbled(environment.resolvePlaceholders(value.toString()))) {
          faults.add(GARBLED.formatted(name));
        }
      }
    }
  }
}
