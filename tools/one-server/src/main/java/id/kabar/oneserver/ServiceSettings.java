package id.kabar.oneserver;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/**
 * The variables that Compose gives a service, from its env file and the override file. As in the
 * service, a name's case and separators do not count, and a blank value is unset.
 */
record ServiceSettings(String service, JsonNode environment) {

  /** Reads the output of {@code docker compose config --format json}. */
  static ServiceSettings of(String service, JsonNode configuration) {
    return new ServiceSettings(service, configuration.at("/services/" + service + "/environment"));
  }

  /** The name as the owner has spelled it, with its value. */
  Optional<Map.Entry<String, String>> find(String name) {
    return environment
        .propertyStream()
        .filter(variable -> relaxed(variable.getKey()).equals(relaxed(name)))
        .map(variable -> Map.entry(variable.getKey(), text(variable.getValue())))
        .filter(variable -> !variable.getValue().isEmpty())
        .findFirst();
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

  private static String relaxed(String name) {
    return name.replaceAll("[._-]", "").toUpperCase(Locale.ROOT);
  }
}
