package id.kabar.notification.content.compose;

import com.samskivert.mustache.Mustache;
import id.kabar.notification.content.RenderFailed;
import id.kabar.notification.content.kinds.RequestExample;
import id.kabar.notification.content.templates.EmailTemplate;
import id.kabar.notification.content.templates.Falsy;
import id.kabar.notification.content.templates.Links;
import id.kabar.notification.content.templates.TemplateCatalog;
import id.kabar.notification.content.variables.DataVariables;
import id.kabar.notification.event.EventJson;
import id.kabar.notification.provider.RenderWarnings;
import id.kabar.notification.store.FailureReason;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads a request's data as its kind's {@code example.json} and {@code required.txt} describe it.
 */
final class ExpectedData {

  /** As MySQL, PostgreSQL, WooCommerce and forms write it. */
  private static final Pattern FALSE = Pattern.compile("(?i)\\s*(0(\\.0+)?|f|false|n|no|off)\\s*");

  /** JSON, also inside a JSON string, or the result of PHP's {@code serialize}. */
  private static final Pattern ENCODED = Pattern.compile("(?s)\\s*(\"?[\\[{].*|a:\\d+:\\{.*|null)");

  /** Such as Base64 or URL encoding. */
  private static final Pattern OPAQUE = Pattern.compile("\\s*\\p{Graph}{16}");

  private static final String REQUEST_AGAIN =
      "; correct the data and request the email again with a new key";

  /** A template has read a field of an {@link EncodedList}. */
  static final class NotAList extends RuntimeException {
    NotAList(String problem) {
      super(problem + REQUEST_AGAIN);
    }
  }

  /** Text that fails an email only if a template reads it as the example's list. */
  private record EncodedList(String text, Map<?, ?> fields, String problem)
      implements Mustache.CustomContext {

    @Override
    public @Nullable Object get(String name) {
      if (fields.containsKey(name)) {
        throw new NotAList(problem);
      }
      return null;
    }

    @Override
    public String toString() {
      return text;
    }
  }

  private ExpectedData() {}

  /**
   * Returns the data with the example's booleans, lists and fields.
   *
   * @throws RenderFailed if a required field is missing or unusable
   */
  static Object of(Object data, EmailTemplate template) {
    Object shape =
        template.example() == null
            ? TemplateCatalog.ANY
            : RequestExample.of(template.example()).shape();
    Object read = read(data, shape, "data");
    List<String> problems = new ArrayList<>();
    for (String field : template.required()) {
      List<String> path = List.of(field.split("\\.", -1));
      problem(read, shape, path, 1).ifPresent(problem -> problems.add(field + " " + problem));
    }
    if (!problems.isEmpty()) {
      throw RenderFailed.permanently(
          FailureReason.TEMPLATE_FAILED,
          "The required field " + String.join(", and ", problems) + REQUEST_AGAIN);
    }
    warnOfMisspelledLinks(data, shape);
    return read;
  }

  private static Object read(Object value, Object shape, String field) {
    if (isContainer(shape) && value instanceof String text && !text.isBlank()) {
      return decode(text, shape, field);
    }
    return switch (shape) {
      case Boolean _ when FALSE.matcher(value.toString()).matches() -> new Falsy(value.toString());
      case List<?> list when value instanceof List<?> given ->
          elements(given, list.getFirst(), field);
      case List<?> list when value instanceof Map<?, ?> given ->
          isKeyedList(given, list.getFirst())
              ? elements(given.values(), list.getFirst(), field)
              : read(given, list.getFirst(), field);
      case Map<?, ?> fields when value instanceof Map<?, ?> given && !given.isEmpty() ->
          object(given, fields, field);
      default -> value;
    };
  }

  /** Reads a list or an object that was encoded twice. */
  private static Object decode(String text, Object shape, String field) {
    boolean encoded = ENCODED.matcher(text).matches();
    Optional<JsonNode> json = encoded ? EventJson.parseText(text) : Optional.empty();
    if (json.isPresent()) {
      return read(DataVariables.plain(json.get()), shape, field);
    }
    if (shape instanceof List<?> list && isContainer(list.getFirst())) {
      String problem = field + " is text, but example.json has a list";
      RenderWarnings.add(problem);
      if (list.getFirst() instanceof Map<?, ?> fields
          && (encoded || OPAQUE.matcher(text).lookingAt())) {
        return new EncodedList(text, fields, problem);
      }
    }
    return text;
  }

  /** PHP encodes a list as an object once its keys have gaps or are ids. */
  private static boolean isKeyedList(Map<?, ?> given, Object element) {
    return given.keySet().stream().allMatch(key -> key.toString().matches("\\d+"))
        || (element instanceof Map<?, ?> fields
            && given.keySet().stream().noneMatch(fields::containsKey)
            && given.values().stream().allMatch(Map.class::isInstance));
  }

  private static List<Object> elements(Collection<?> given, Object shape, String field) {
    return given.stream()
        .map(
            each ->
                isEmpty(each) && shape instanceof Map<?, ?> fields
                    ? object(Map.of(), fields, field)
                    : read(each, shape, field))
        .toList();
  }

  private static Object object(Map<?, ?> given, Map<?, ?> fields, String field) {
    Map<Object, Object> object = new LinkedHashMap<>(given);
    fields.forEach(
        (name, shape) ->
            object.compute(
                name,
                (_, value) ->
                    value == null ? Falsy.ABSENT : read(value, shape, field + "." + name)));
    return object;
  }

  /** A path through a list applies to each of its elements. */
  private static Optional<String> problem(
      Object value, Object shape, List<String> path, int depth) {
    if (depth == path.size()) {
      return Optional.ofNullable(problem(value, shape, path.getLast()));
    }
    Object element = shape instanceof List<?> list ? list.getFirst() : shape;
    if (value instanceof List<?> list && !(shape instanceof Map<?, ?>)) {
      return list.stream()
          .flatMap(each -> problem(each, element, path, depth).stream())
          .findFirst();
    }
    String name = path.get(depth);
    return problem(
        field(value, name, ""), field(element, name, TemplateCatalog.ANY), path, depth + 1);
  }

  private static @Nullable String problem(Object value, Object shape, String name) {
    if (isEmpty(value)) {
      return "is missing or empty";
    }
    if (shape.equals(RequestExample.LINK)
        || (shape.equals(TemplateCatalog.ANY) && Links.isLinkName(name))) {
      return Links.httpUrl(value.toString()).isEmpty() ? "is not an HTTP or HTTPS URL" : null;
    }
    boolean usable =
        shape.equals(TemplateCatalog.ANY)
            || (isContainer(shape) == isContainer(value)
                && !(shape instanceof String && value instanceof Boolean));
    return usable ? null : "has another type than in example.json";
  }

  /** A button inside the section of its link would vanish without any other warning. */
  private static void warnOfMisspelledLinks(Object data, Object shape) {
    if (data instanceof Map<?, ?> given
        && shape instanceof Map<?, ?> fields
        && given.entrySet().stream()
            .anyMatch(
                it ->
                    !fields.containsKey(it.getKey())
                        && !Links.httpUrl(it.getValue().toString()).isEmpty())) {
      fields.forEach(
          (name, example) -> {
            if (example.equals(RequestExample.LINK) && !given.containsKey(name)) {
              RenderWarnings.add("data." + name + " is missing or empty");
            }
          });
    }
  }

  private static Object field(Object parent, String name, Object otherwise) {
    Object found = parent instanceof Map<?, ?> map ? map.get(name) : null;
    return found == null ? otherwise : found;
  }

  private static boolean isContainer(Object value) {
    return value instanceof Map<?, ?> || value instanceof List<?>;
  }

  private static boolean isEmpty(Object value) {
    return isContainer(value)
        ? value.equals(Map.of()) || value.equals(List.of())
        : value.toString().isBlank();
  }
}
