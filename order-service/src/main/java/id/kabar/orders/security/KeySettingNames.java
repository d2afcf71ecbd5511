package id.kabar.orders.security;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.bind.AbstractBindHandler;
import org.springframework.boot.context.properties.bind.BindContext;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.IterableConfigurationPropertySource;
import org.springframework.stereotype.Component;

/**
 * Rejects a name below {@code orders.access.keys} that is not a setting. Spring Boot would either
 * ignore it, which could leave the API open, or print its value, which could be a key.
 */
@Component
class KeySettingNames implements ConfigurationPropertiesBindHandlerAdvisor {

  private static final ConfigurationPropertyName KEYS =
      ConfigurationPropertyName.of("orders.access.keys");

  private static final Pattern SETTING =
      Pattern.compile(
          "(orders\\.access\\.keys\\.[a-z][a-z0-9]{0,31}\\.(?:hashes|scopes))(?:\\[(\\d{1,3})])?");

  @Override
  public BindHandler apply(BindHandler next) {
    return new AbstractBindHandler(next) {
      @Override
      public <T> @Nullable Bindable<T> onStart(
          ConfigurationPropertyName name, Bindable<T> target, BindContext context) {
        if (name.equals(KEYS.getParent())) {
          context.getSources().forEach(KeySettingNames::check);
        }
        return super.onStart(name, target, context);
      }
    };
  }

  private static void check(ConfigurationPropertySource source) {
    if (source instanceof IterableConfigurationPropertySource names) {
      names.stream()
          .filter(name -> KEYS.equals(name) || KEYS.isAncestorOf(name))
          .forEach(name -> check(name, source));
    }
  }

  private static void check(ConfigurationPropertyName name, ConfigurationPropertySource source) {
    Matcher setting = SETTING.matcher(name.toString());
    if (!setting.matches()) {
      throw new IllegalArgumentException(
          name
              + " is not a setting. Set orders.access.keys.NAME.hashes and orders.access.keys.NAME.scopes, as `kabar key create NAME` prints them."
              + " NAME has up to 32 lower-case letters and digits, and starts with a letter.");
    }
    int index = setting.group(2) == null ? 0 : Integer.parseInt(setting.group(2));
    String previous = setting.group(1) + "[" + (index - 1) + "]";
    if (index > 0
        && source.getConfigurationProperty(ConfigurationPropertyName.of(previous)) == null) {
      throw new IllegalArgumentException(
          name + " is set, but " + previous + " is not. Number the entries from 0, without gaps.");
    }
  }
}
