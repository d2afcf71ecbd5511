package id.kabar.oneserver;

import static java.util.stream.Collectors.toMap;

import id.kabar.support.configuration.SettingRules;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The variables that Compose gives a service, from its env file and the override file. As in the
 * service, a name's case and separators do not count, and a blank value is unset.
 */
record ServiceSettings(String service, JsonNode environment, JsonNode volumes) {

  /** Reads the output of {@code docker compose config --format json}. */
  static ServiceSettings of(String service, JsonNode configuration) {
    JsonNode own = configuration.at("/services/" + service);
    return new ServiceSettings(service, own.path("environment"), own.path("volumes"));
  }

  /** The name as the owner has spelled it, with its value. */
  Optional<Map.Entry<String, String>> find(String name) {
    return variables()
        .filter(variable -> SettingRules.isSameName(variable.getKey(), name))
        .findFirst();
  }

  /** Those that are set. */
  Stream<Map.Entry<String, String>> variables() {
    return environment
        .propertyStream()
        .map(variable -> Map.entry(variable.getKey(), text(variable.getValue())))
        .filter(variable -> !variable.getValue().isEmpty());
  }

  Map<String, String> asMap() {
    return variables().collect(toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** The existing file or folder of this machine that the container sees at a path. */
  Optional<Path> mounted(String path) {
    Path inside = Path.of(path);
    return volumes
        .valueStream()
        .filter(volume -> text(volume.path("type")).equals("bind"))
        .filter(volume -> inside.startsWith(target(volume)))
        .max(Comparator.comparing(ServiceSettings::target))
        .map(
            volume ->
                Path.of(text(volume.path("source"))).resolve(target(volume).relativize(inside)))
        .filter(Files::exists);
  }

  private static Path target(JsonNode volume) {
    return Path.of(text(volume.path("target")));
  }

  /** Empty if it is unset. */
  String get(String name) {
    return find(name).map(Map.Entry::getValue).orElse("");
  }

  boolean has(String name) {
    return find(name).isPresent();
  }

  boolean is(String name, String value) {
    return get(name).equalsIgnoreCase(value);
  }

  /** Whether any value contains this lower-case text. */
  boolean mentions(String text) {
    return environment.toString().toLowerCase(Locale.ROOT).contains(text);
  }

  private static String text(JsonNode value) {
    return value.asString("").replace("$$", "$").strip();
  }
}
