package id.kabar.support.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.env.YamlPropertySourceLoader;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.core.io.FileSystemResource;
import org.springframework.core.io.support.PropertiesLoaderUtils;

/**
 * Tries every alias of every service against its application.yaml. SettingsReferenceTest checks
 * that a settings record binds each documented name.
 */
@ParameterizedClass
@ValueSource(strings = {"order-service", "outbox-relay", "notification-service"})
class SettingAliasesTest {

  private final Path main;
  private final Properties aliases;
  private final List<PropertySource<?>> defaults;

  SettingAliasesTest(String service) throws IOException {
    main = Path.of("../..", service, "src/main");
    Path resources = main.resolve("resources");
    aliases =
        PropertiesLoaderUtils.loadProperties(
            new FileSystemResource(resources.resolve(SettingAliases.FILE)));
    defaults =
        new YamlPropertySourceLoader()
            .load("defaults", new FileSystemResource(resources.resolve("application.yaml")));
  }

  @Test
  void everyAliasSetsItsDocumentedNameFromEveryKindOfSource() {
    assertThat(aliases.stringPropertyNames()).isNotEmpty();
    for (String name : aliases.stringPropertyNames()) {
      for (PropertySource<?> source : sourcesThatSet(aliases.getProperty(name), "given")) {
        ConfigurableEnvironment environment = environmentWith(source);

        assertThat(Binder.get(environment).bind(name, String.class).orElse(null))
            .as("%s from %s", name, source.getSource())
            .isEqualTo("given");
        assertThat(environment.resolvePlaceholders("${" + name + "}")).isEqualTo("given");
      }
    }
  }

  /** Code that reads an alias would ignore the documented name. */
  @Test
  void neitherCodeNorDefaultsUseAnAlias() throws IOException {
    Pattern lookup =
        Pattern.compile(
            aliases.values().stream()
                .map(alias -> Pattern.quote(alias.toString()))
                .collect(
                    Collectors.joining("|", "(?:\\$\\{|(?:bind|Property)\\(\\s*\")(", ")[\":}]")));

    try (var files = Files.walk(main)) {
      for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|yaml)")).toList()) {
        assertThat(lookup.matcher(Files.readString(file)).results().map(use -> use.group(1)))
            .as("aliases in %s", file)
            .isEmpty();
      }
    }
    assertThat(aliases.values())
        .noneMatch(
            alias -> defaults.stream().anyMatch(yaml -> yaml.containsProperty(alias.toString())));
  }

  private static List<PropertySource<?>> sourcesThatSet(String name, String value) {
    String variable = name.replace('.', '_').toUpperCase(Locale.ROOT);
    return List.of(
        new SimpleCommandLinePropertySource("--" + name + "=" + value),
        new SystemEnvironmentPropertySource(
            "systemEnvironment", Map.of(variable.replace('-', '_'), value)),
        new SystemEnvironmentPropertySource(
            "systemEnvironment", Map.of(variable.replace("-", ""), value)),
        new MapPropertySource("file", Map.of(name, value)));
  }

  private ConfigurableEnvironment environmentWith(PropertySource<?> source) {
    var environment = new AbstractEnvironment() {};
    environment.getPropertySources().addLast(source);
    defaults.forEach(environment.getPropertySources()::addLast);
    ConfigurationPropertySources.attach(environment);
    SettingAliases.apply(environment.getPropertySources(), aliases);
    return environment;
  }
}
