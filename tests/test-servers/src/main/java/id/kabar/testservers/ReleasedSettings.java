package id.kabar.testservers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Gives a service the settings of all released versions, and records which of them it reads. An
 * obsolete setting is read too, to log its replacement.
 */
public final class ReleasedSettings
    implements ApplicationContextInitializer<ConfigurableApplicationContext> {

  /** A control: if this one were read, the record would prove nothing. */
  public static final String NEVER_READ = "a.setting.that.never.was";

  private static final String FILES = "classpath*:released/*-settings.properties";
  private static final String ALIASES = "META-INF/kabar/setting-aliases.properties";

  private final Set<String> unread = ConcurrentHashMap.newKeySet();

  @Override
  public void initialize(ConfigurableApplicationContext context) {
    Map<String, Object> settings = new HashMap<>(Map.of(NEVER_READ, "1"));
    try {
      // A service resolves its aliases before initializers run.
      Map<Object, Object> documentedNames = new HashMap<>();
      PropertiesLoaderUtils.loadAllProperties(ALIASES)
          .forEach((name, alias) -> documentedNames.put(alias, name));
      for (var file : context.getResources(FILES)) {
        PropertiesLoaderUtils.loadProperties(file)
            .forEach(
                (name, value) ->
                    settings.put(documentedNames.getOrDefault(name, name).toString(), value));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    if (settings.size() == 1) {
      throw new IllegalStateException("No settings found in " + FILES);
    }
    unread.addAll(settings.keySet());
    context.getEnvironment().getPropertySources().addFirst(noticing(settings));
    context.getBeanFactory().registerSingleton("releasedSettings", this);
  }

  private MapPropertySource noticing(Map<String, Object> settings) {
    return new MapPropertySource("released settings", settings) {
      @Override
      public @Nullable Object getProperty(String name) {
        unread.remove(name);
        return super.getProperty(name);
      }
    };
  }

  /** The settings that the started service has not asked for. */
  public Set<String> unread() {
    return Set.copyOf(unread);
  }
}
