package id.kabar.orders.api;

import static java.util.Objects.requireNonNull;

import jakarta.validation.Validator;
import jakarta.validation.constraints.Size;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Binds a JSON object to a record one field at a time, then applies Jakarta Validation. Text is
 * trimmed, and empty text, arrays and objects count as absent. A value type is parsed by its
 * {@code @JsonCreator}, which throws {@link InvalidValue}.
 */
final class RequestReader {

  private static final int MAX_UNKNOWN_FIELDS = 20;

  // Checking thousands of decimal places for a fraction would be slow.
  private static final int MAX_SCALE = 100;

  private record Shape(Constructor<?> constructor, List<RecordComponent> components) {

    static Shape of(Class<?> type) {
      return new Shape(
          BeanUtils.getResolvableConstructor(type), List.of(type.getRecordComponents()));
    }

    boolean has(String field) {
      return components.stream().anyMatch(component -> component.getName().equals(field));
    }
  }

  private final Map<Class<?>, Shape> shapes = new ConcurrentHashMap<>();
  private final JsonMapper json;
  private final Validator validator;

  RequestReader(JsonMapper json, Validator validator) {
    this.json = json;
    this.validator = validator;
  }

  /** Returns the valid request, or throws {@link InvalidRequest} with every error. */
  <T> T read(JsonNode body, Class<T> type, String... alsoRequired) {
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
    return request;
  }

  private Object bind(
      JsonNode object, Class<?> type, String prefix, List<String> required, Fields fields) {
    Shape shape = shapes.computeIfAbsent(type, Shape::of);
    List<@Nullable Object> values = new ArrayList<>();
    for (RecordComponent component : shape.components()) {
      String name = component.getName();
      JsonNode given = object.hasNonNull(name) ? object.get(name) : null;
      Object value =
          fields.read(
              prefix + name, given, node -> convert(node, component, prefix + name, fields));
      if (value == null && required.contains(name)) {
        fields.reject(name, "is required");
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
    if (type == String.class) {
      return text(node);
    }
    if (type == Long.class) {
      return wholeNumber(node);
    }
    if (type == Boolean.class) {
      require(node.isBoolean(), "must be true or false");
      return node.booleanValue();
    }
    if (type == List.class) {
      return list(node, component, path, fields);
    }
    return type == JsonNode.class ? object(node) : valueType(node, type);
  }

  /** Order numbers, SKUs and references are integers in many shops. */
  private static @Nullable String text(JsonNode node) {
    require(node.isString() || node.isIntegralNumber(), "must be a string");
    String text = TypedText.trimmed(node.asString());
    return text.isEmpty() ? null : text;
  }

  /**
   * 150000, 150000.0 and 1.5e5 are equal. Values beyond a long are clamped, so that the field's
   * constraint reports its range.
   */
  private static long wholeNumber(JsonNode node) {
    String unit = "; amounts are in the currency's minor unit";
    require(node.isNumber(), "must be a whole number without quotes" + unit);
    BigDecimal value =
        node.decimalValue()
            .min(BigDecimal.valueOf(Long.MAX_VALUE))
            .max(BigDecimal.valueOf(Long.MIN_VALUE));
    require(
        value.scale() <= MAX_SCALE && value.stripTrailingZeros().scale() <= 0,
        "must be a whole number" + unit);
    return value.longValueExact();
  }

  /** PHP encodes an empty map as an empty array. */
  private static @Nullable JsonNode object(JsonNode node) {
    require(node.isObject() || (node.isArray() && node.isEmpty()), "must be a JSON object");
    return node.isEmpty() ? null : node;
  }

  /** Stops one element past the list's {@code @Size}, which bounds the number of errors. */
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

  private @Nullable Object valueType(JsonNode node, Class<?> type) {
    require(node.isString(), "must be a string");
    try {
      return json.treeToValue(node, type);
    } catch (JacksonException failure) {
      throw failure.getCause() instanceof InvalidValue invalid ? invalid : failure;
    }
  }

  private static void require(boolean condition, String rule) {
    if (!condition) {
      throw new InvalidValue(rule);
    }
  }
}
