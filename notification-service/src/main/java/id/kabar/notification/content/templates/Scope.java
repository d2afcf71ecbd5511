package id.kabar.notification.content.templates;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The variables that a template may use at one position, taken from an example.
 *
 * @param value the example value of the innermost section
 */
record Scope(Object value, @Nullable Scope parent) {

  private static final Set<String> LOOP_VARIABLES = Set.of("-first", "-last", "-index");

  /** Shorter names resemble each other by chance. */
  private static final int MIN_LENGTH_FOR_TYPOS = 6;

  Scope enter(Object section) {
    return switch (section) {
      case Boolean _ -> this;
      case List<?> list -> new Scope(list.isEmpty() ? TemplateCatalog.ANY : list.getFirst(), this);
      default -> new Scope(section, this);
    };
  }

  /** Partials serve all kinds, so they may use fields of the data that one kind's example lacks. */
  Scope withAnyData() {
    if (parent != null) {
      return new Scope(value, parent.withAnyData());
    }
    Map<Object, Object> variables = new HashMap<>((Map<?, ?>) value);
    variables.put("data", TemplateCatalog.ANY);
    return new Scope(variables, null);
  }

  /** Returns the example value of a variable, or null if there is no such variable. */
  @Nullable Object resolve(String name) {
    if (LOOP_VARIABLES.contains(name) || name.equals(FormatTags.VARIABLE)) {
      return true;
    }
    String[] path = (name.equals(".") ? "this" : name).split("\\.", -1);
    if (List.of(path).contains("")) {
      return null;
    }
    Object found = path[0].equals("this") ? value : lookUp(path[0]);
    for (int i = 1; i < path.length && found != null; i++) {
      found = child(found, path[i]);
    }
    return found;
  }

  /** Whether an example has a field. The path may pass through lists, as in data.lines.name. */
  static boolean hasField(Object example, String path) {
    Object found = example;
    for (String name : path.split("\\.", -1)) {
      Object parent = found instanceof List<?> ? child(found, "0") : found;
      found = parent == null || !name.matches("[\\p{L}\\w-]+") ? null : child(parent, name);
    }
    return found != null;
  }

  private @Nullable Object lookUp(String name) {
    if (isFreeForm() && !names().contains(name) && similarTo(name).isPresent()) {
      return null;
    }
    return values()
        .map(each -> child(each, name))
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  private static @Nullable Object child(Object parent, String name) {
    return switch (parent) {
      case Map<?, ?> map -> map.get(name);
      case List<?> list when name.matches("\\d+") ->
          list.isEmpty() ? TemplateCatalog.ANY : list.getFirst();
      default -> parent.equals(TemplateCatalog.ANY) ? parent : null;
    };
  }

  /** Suggests a fix for an unknown variable. */
  String hintFor(String name) {
    if (FormatTags.isFormat(name)) {
      return "put one variable between its tags, as in {{#"
          + name
          + "}}{{data.field}}{{/"
          + name
          + "}}";
    }
    int dot = name.lastIndexOf('.');
    if (dot > 0 && resolve(name.substring(0, dot)) instanceof Map<?, ?> fields) {
      return new Scope(fields, null).hintFor(name.substring(dot + 1))
          + (name.startsWith("data.") ? ", or add the field to example.json" : "");
    }
    if (resolve("data") instanceof Map<?, ?> data && data.containsKey(name)) {
      return "use data." + name;
    }
    String otherwise = isFreeForm() ? ", or this." + name + " for a field of data" : "";
    return similarTo(name)
        .map(known -> "use " + known + otherwise)
        .orElseGet(() -> "available: " + String.join(", ", names()) + inData(name));
  }

  private String inData(String name) {
    return TemplateCatalog.ANY.equals(resolve("data"))
        ? "; write data." + name + " for a field of data"
        : "";
  }

  private Stream<Object> values() {
    return Stream.concat(Stream.of(value), parent == null ? Stream.empty() : parent.values());
  }

  private boolean isFreeForm() {
    return values().anyMatch(TemplateCatalog.ANY::equals);
  }

  private List<String> names() {
    return values()
        .flatMap(each -> each instanceof Map<?, ?> map ? map.keySet().stream() : Stream.empty())
        .map(Object::toString)
        .distinct()
        .sorted()
        .toList();
  }

  /** Two names are similar if they are equal after removing at most one character from each. */
  private Optional<String> similarTo(String name) {
    return names().stream()
        .filter(known -> known.length() >= MIN_LENGTH_FOR_TYPOS)
        .filter(known -> !Collections.disjoint(shortenings(known), shortenings(name)))
        .findFirst();
  }

  private static Set<String> shortenings(String name) {
    Set<String> all = new HashSet<>(Set.of(name));
    for (int i = 0; i < name.length(); i++) {
      all.add(name.substring(0, i) + name.substring(i + 1));
    }
    return all;
  }
}
