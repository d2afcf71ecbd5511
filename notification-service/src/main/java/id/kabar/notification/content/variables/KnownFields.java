package id.kabar.notification.content.variables;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import id.kabar.notification.content.EventData;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The text fields of an object from a shop or a gateway, by any of their usual names. Names are
 * compared in lower case and without separators, so {@code postal_code} is {@code postalcode}.
 */
final class KnownFields {

  private static final Pattern SEPARATORS = Pattern.compile("[_ -]");
  private static final Pattern BETWEEN_WORDS = Pattern.compile("[ ,]+");

  private final Map<String, JsonNode> fields = new HashMap<>();

  /** The shop's spelling of each name whose text no caller has got. */
  private final Map<String, String> unused = new LinkedHashMap<>();

  /** Also takes the fields of the objects that are nested under these names. */
  KnownFields(JsonNode object, String... nested) {
    add(object);
    for (String name : nested) {
      add(object.path(name));
    }
  }

  private void add(JsonNode object) {
    object.forEachEntry(
        (name, value) -> {
          if (!lines(value).isEmpty()) {
            String key = SEPARATORS.matcher(name).replaceAll("").toLowerCase(Locale.ROOT);
            fields.putIfAbsent(key, value);
            unused.putIfAbsent(key, name);
          }
        });
  }

  /** Returns the lines of the first of these space-separated names that has any. */
  List<String> linesOf(String names) {
    List<String> keys = List.of(names.split(" ", -1));
    List<String> chosen = keys.stream().flatMap(this::linesIfGiven).findFirst().orElse(List.of());
    Set<String> words = words(chosen.stream());
    keys.stream()
        .filter(unused::containsKey)
        .filter(key -> words.containsAll(words(linesIfGiven(key).flatMap(List::stream))))
        .forEach(unused::remove);
    return chosen;
  }

  private static Set<String> words(Stream<String> lines) {
    return lines.flatMap(BETWEEN_WORDS::splitAsStream).collect(toSet());
  }

  private Stream<List<String>> linesIfGiven(String key) {
    return Stream.ofNullable(fields.get(key)).map(KnownFields::lines);
  }

  /** Likewise, as one line; empty if absent. */
  String text(String names) {
    return String.join(" ", linesOf(names));
  }

  /** Returns the matching names, as the shop spells them, whose text no call above has returned. */
  Stream<String> unused(Pattern names) {
    return unused.entrySet().stream()
        .filter(field -> names.matcher(field.getKey()).matches())
        .map(Map.Entry::getValue);
  }

  /** The non-empty lines of text, a number or a list of them. Objects have none. */
  static List<String> lines(JsonNode value) {
    if (value.isArray()) {
      return value.valueStream().flatMap(each -> lines(each).stream()).toList();
    }
    return value.isString() || value.isNumber()
        ? value
            .asString()
            .lines()
            .map(EventData::singleLine)
            .filter(line -> !line.isEmpty())
            .toList()
        : List.of();
  }

  /** Joins the parts that are not empty. */
  static String joined(String separator, String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(joining(separator));
  }
}
