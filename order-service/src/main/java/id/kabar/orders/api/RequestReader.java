package id.kabar.orders.api;

import static id.kabar.orders.api.ScalarFields.require;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import jakarta.validation.Validator;
import jakarta.validation.constraints.Size;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.stereotype.Component;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Binds a JSON object to a record one field at a time, then applies Jakarta Validation. Text is
 * trimmed, and empty text, arrays and objects count as absent. A value type is parsed by its
 * {@code @JsonCreator}, which throws {@link InvalidValue}.
 */
@Component
final class RequestReader {

  private static final int MAX_UNKNOWN_FIELDS = 20;

  /** A valid request, and the {@link Cosmetic} fields that were changed in it. */
  record Result<T>(T request, List<InvalidField> warnings) {}

  private record Field(String name, RecordComponent component, @Nullable Cosmetic cosmetic) {

    static Field of(RecordComponent component) {
      JsonProperty renamed = component.getAccessor().getAnnotation(JsonProperty.class);
      return new Field(
          renamed == null ? component.getName() : renamed.value(),
          component,
          component.getAccessor().getAnnotation(Cosmetic.class));
    }
  }

  private record Shape(Constructor<?> constructor, List<Field> fields) {

    static Shape of(Class<?> type) {
      return new Shape(
          BeanUtils.getResolvableConstructor(type),
          Stream.of(type.getRecordComponents()).map(Field::of).toList());
    }

    boolean has(String name) {
      return fields.stream().anyMatch(field -> field.name().equals(name));
    }
  }

  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();
  private final Map<Class<?>, FieldDefault> defaults = new HashMap<>();
  private final Map<Class<?>, FieldReader<?>> readers = new HashMap<>();
  private final JsonMapper json;
  private final Validator validator;
  private final Clock clock;

  RequestReader(
      JsonMapper json,
      Validator validator,
      List<FieldDefault> defaults,
      List<FieldReader<?>> readers,
      Clock clock) {
    this.json = json;
    this.validator = validator;
    this.clock = clock;
    defaults.forEach(each -> this.defaults.put(each.type(), each));
    readers.forEach(each -> this.readers.put(each.type(), each));
  }

  /** Returns the valid request, or throws {@link InvalidRequest} with every error. */
  <T> Result<T> read(JsonNode body, Class<T> type, String... alsoRequired) {
    if (body.isString()) {
      throw new InvalidRequest(
          "The body must be a JSON object, not a string. It was probably encoded twice; encode it only once.");
    }
    if (!body.isObject()) {
      throw new InvalidRequest("The body must be a JSON object.");
    }
    Fields fields = new Fields();
    T request = type.cast(bind(body, type, "", List.of(alsoRequired), fields));
    validator.validate(request).stream()
        .sorted(Comparator.comparing(violation -> violation.getPropertyPath().toString()))
        .forEach(
            violation ->
                fields.reject(violation.getPropertyPath().toString(), violation.getMessage()));
    if (request instanceof CrossChecked checked) {
      checked.crossCheck(fields);
    }
    fields.requireValid();
    return new Result<>(request, fields.warnings());
  }

  /**
   * For a record whose fields are all optional: drops invalid ones with a warning, and ignores
   * others. A field with a {@link FieldReader} is never dropped.
   */
  <T> Result<T> readValidFields(JsonNode body, Class<T> type) {
    Shape shape = shapes.computeIfAbsent(type, Shape::of);
    ObjectNode known = json.createObjectNode();
    shape.fields().forEach(field -> known.set(field.name(), body.get(field.name())));
    Fields fields = new Fields();
    T request = type.cast(bind(known, type, "", List.of(), fields));
    if (shape.fields().stream()
        .anyMatch(
            field ->
                readers.containsKey(field.component().getType())
                    && !fields.areValid(field.name()))) {
      fields.requireValid();
    }
    return new Result<>(
        request,
        Stream.concat(
                fields.warnings().stream(),
                fields.errors().stream()
                    .map(
                        error ->
                            new InvalidField(error.field(), "was dropped: it " + error.message())))
            .toList());
  }

  private Object bind(
      JsonNode object, Class<?> type, String prefix, List<String> required, Fields fields) {
    Shape shape = shapes.computeIfAbsent(type, Shape::of);
    List<@Nullable Object> values = new ArrayList<>();
    for (Field field : shape.fields()) {
      String path = prefix + field.name();
      JsonNode given = object.hasNonNull(field.name()) ? object.get(field.name()) : null;
      Object value =
          field.cosmetic() == null
              ? fields.read(path, given, node -> convert(node, field.component(), path, fields))
              : repair(
                  given,
                  field.component().getType(),
                  field.cosmetic(),
                  warning -> fields.warn(path, warning));
      FieldDefault fallback = defaults.get(field.component().getType());
      if (value == null && fallback != null) {
        value = fallback.value();
      }
      if (value == null && (fallback != null || required.contains(field.name()))) {
        fields.reject(path, "is required");
      }
      values.add(value);
    }
    object.propertyNames().stream()
        .filter(name -> !shape.has(name))
        .limit(MAX_UNKNOWN_FIELDS)
        .forEach(name -> fields.reject(prefix + name, "is not a known field"));
    return BeanUtils.instantiateClass(shape.constructor(), values.toArray());
  }

  private @Nullable Object convert(
      JsonNode node, RecordComponent component, String path, Fields fields) {
    Class<?> type = component.getType();
    FieldReader<?> reader = readers.get(type);
    if (reader != null) {
      return reader.read(node, path, fields);
    }
    if (type == String.class) {
      return ScalarFields.text(node);
    }
    if (type == Long.class) {
      return component.getName().equals("revision")
          ? ScalarFields.revision(node)
          : ScalarFields.amount(node);
    }
    if (type == BigDecimal.class) {
      return ScalarFields.quantity(node);
    }
    if (type == Instant.class) {
      return component.getAccessor().isAnnotationPresent(MayBeFuture.class)
          ? ScalarFields.time(node)
          : ScalarFields.pastTime(node, clock);
    }
    if (type == Boolean.class) {
      require(node.isBoolean(), "must be true or false");
      return node.booleanValue();
    }
    if (type == JsonNode.class) {
      return DataRepair.whole(node, warning -> fields.warn(path, warning));
    }
    if (type == List.class) {
      return list(node, component, path, fields);
    }
    require(node.isString(), "must be a string");
    return valueType(node.stringValue(), type);
  }

  private @Nullable Object repair(
      @Nullable JsonNode node, Class<?> type, Cosmetic rules, Consumer<String> warn) {
    Object value = null;
    try {
      if (node != null) {
        value =
            type == JsonNode.class
                ? DataRepair.of(node, warn)
                : repairText(node, type, rules, warn);
      }
    } catch (InvalidValue invalid) {
      warn.accept("was dropped: it " + invalid.getMessage());
    }
    if (value == null && !rules.orElse().isEmpty()) {
      warn.accept("is missing, so emails show " + rules.orElse());
      return rules.orElse();
    }
    return value;
  }

  private @Nullable Object repairText(
      JsonNode node, Class<?> type, Cosmetic rules, Consumer<String> warn) {
    require(node.isString() || node.isNumber(), "must be a string");
    String text = TextRepair.of(node.asString(), rules, warn);
    return text == null || type == String.class ? text : valueType(text, type);
  }

  /** Stops one element past the list's {@code @Size}, which bounds the work. */
  private @Nullable List<Object> list(
      JsonNode node, RecordComponent component, String path, Fields fields) {
    require(
        node.isArray() && node.valueStream().allMatch(JsonNode::isObject),
        "must be an array of objects");
    var elementType =
        (Class<?>) ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
    int max = requireNonNull(component.getAccessor().getAnnotation(Size.class)).max();
    List<Object> elements = new ArrayList<>();
    for (int i = 0; i < node.size() && i <= max; i++) {
      elements.add(bind(node.get(i), elementType, path + "[" + i + "].", List.of(), fields));
    }
    return elements.isEmpty() ? null : elements;
  }

  private @Nullable Object valueType(String text, Class<?> type) {
    try {
      return json.treeToValue(json.stringNode(text), type);
    } catch (JacksonException failure) {
      throw failure.getCause() instanceof InvalidValue invalid ? invalid : failure;
    }
  }
}
