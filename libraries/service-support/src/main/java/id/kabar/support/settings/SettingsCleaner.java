package id.kabar.support.settings;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.env.ConfigTreePropertySource;
import org.springframework.boot.env.OriginTrackedMapPropertySource;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.boot.origin.OriginLookup;
import org.springframework.boot.origin.OriginTrackedValue;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * Replaces each property source that has blank, padded or quoted values with a clean copy, and then
 * checks the result. A blank value is removed, so the next source or the default applies.
 */
final class SettingsCleaner implements EnvironmentPostProcessor, Ordered {

  /** The JVM's own properties, and settings in which an empty or padded value has a meaning. */
  private static final Pattern VERBATIM =
      Pattern.compile(
          "(?i)debug|trace|(java|jdk|sun|user|line)\\..*|logging.pattern.*|.*identification.algorithm");

  /** Kept if blank, so that startup fails: without them, order-service's API would be open. */
  private static final Pattern NEVER_UNSET = Pattern.compile("(?i)orders.access.keys.*");

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^:${}]+)}");

  private final Log log;

  SettingsCleaner(DeferredLogFactory logs) {
    this.log = logs.getLog(SettingsCleaner.class);
  }

  @Override
  public int getOrder() {
    return ConfigDataEnvironmentPostProcessor.ORDER + 1;
  }

  @Override
  public void postProcessEnvironment(
      ConfigurableEnvironment environment, SpringApplication application) {
    // Replaced only afterwards, so that placeholders still find the blank variables.
    List<PropertySource<?>> copies = new ArrayList<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> enumerable) {
        Map<String, String> changes = changesIn(enumerable, environment);
        if (!changes.isEmpty()) {
          copies.add(copy(enumerable, changes));
        }
      }
    }
    copies.forEach(copy -> environment.getPropertySources().replace(copy.getName(), copy));
    SettingsGuard.check(environment, log);
  }

  private Map<String, String> changesIn(
      EnumerablePropertySource<?> source, ConfigurableEnvironment environment) {
    Map<String, String> changes = new HashMap<>();
    for (String name : source.getPropertyNames()) {
      if (name.indexOf(0) >= 0) {
        throw new IllegalStateException(
            source.getName() + " is saved as UTF-16. Save it as UTF-8.");
      }
      if (source.getProperty(name) instanceof CharSequence value
          && !VERBATIM.matcher(name).matches()) {
        String saved = value.toString();
        // A secret file has no syntax: its quotes and number signs belong to the value.
        String clean =
            source instanceof ConfigTreePropertySource
                ? SettingText.trim(saved)
                : SettingText.clean(saved);
        if (!clean.equals(SettingText.trim(saved))) {
          log.info("Ignoring the quotes or the comment in the value of " + name);
        }
        clean = withoutBlankPlaceholders(clean, environment);
        if (clean.isBlank() || !clean.contentEquals(value)) {
          changes.put(name, clean);
        }
      }
    }
    return changes;
  }

  /** Once a blank variable is removed, Spring would bind its placeholder as literal text. */
  private static String withoutBlankPlaceholders(
      String value, ConfigurableEnvironment environment) {
    if (value.matches("\\$\\{[^:${}]+:}")) {
      return firstValue(value.substring(2, value.length() - 2), environment).orElse("").isBlank()
          ? ""
          : value;
    }
    return PLACEHOLDER
        .matcher(value)
        .replaceAll(
            placeholder ->
                firstValue(placeholder.group(1), environment).filter(String::isBlank).isPresent()
                    ? ""
                    : "$0");
  }

  private static Optional<String> firstValue(String name, ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream()
        .flatMap(source -> Stream.ofNullable(source.getProperty(name)))
        .map(value -> SettingText.clean(value.toString()))
        .findFirst();
  }

  /** Keeps each value's origin, so that an error still names the file and line. */
  private static PropertySource<?> copy(
      EnumerablePropertySource<?> source, Map<String, String> changes) {
    Map<String, Object> values = new LinkedHashMap<>();
    for (String name : source.getPropertyNames()) {
      String changed = changes.get(name);
      Object value = changed == null ? source.getProperty(name) : changed;
      boolean unset = changed != null && changed.isBlank() && !NEVER_UNSET.matcher(name).matches();
      if (value != null && !unset) {
        values.put(name, value);
      }
    }
    if (source instanceof SystemEnvironmentPropertySource) {
      return new SystemEnvironmentPropertySource(source.getName(), values);
    }
    values.replaceAll(
        (name, value) -> OriginTrackedValue.of(value, OriginLookup.getOrigin(source, name)));
    return new OriginTrackedMapPropertySource(source.getName(), values);
  }
}
