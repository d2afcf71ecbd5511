package id.kabar.operators.openapi;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.swagger.v3.core.converter.AnnotatedType;
import io.swagger.v3.core.converter.ModelConverter;
import io.swagger.v3.core.converter.ModelConverterContext;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.oas.models.media.Schema;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Derives required and nullable fields from the JSpecify annotations of records. */
final class RecordSchemas implements ModelConverter {

  // Static, because Swagger registers converters for the whole JVM and not per application context.
  private static final Map<String, Class<?>> RECORDS = new ConcurrentHashMap<>();

  @Override
  public @Nullable Schema<?> resolve(
      AnnotatedType type, ModelConverterContext context, Iterator<ModelConverter> chain) {
    Class<?> raw = Json.mapper().constructType(type.getType()).getRawClass();
    if (JsonNode.class.isAssignableFrom(raw)) {
      Schema<?> freeForm = ofType("object");
      freeForm.setAdditionalProperties(true);
      return freeForm;
    }
    if (raw.isRecord()) {
      type.setName(nameOf(raw));
      RECORDS.put(nameOf(raw), raw);
    }
    return chain.hasNext() ? chain.next().resolve(type, context, chain) : null;
  }

  /** A nested record is prefixed with its owner, because names such as Page repeat. */
  private static String nameOf(Class<?> type) {
    var declared = type.getAnnotation(io.swagger.v3.oas.annotations.media.Schema.class);
    if (declared != null && !declared.name().isEmpty()) {
      return declared.name();
    }
    Class<?> owner = type.getEnclosingClass();
    return (owner == null ? "" : owner.getSimpleName().replace("Controller", ""))
        + type.getSimpleName();
  }

  private static String nameOf(RecordComponent field) {
    JsonProperty renamed = field.getAccessor().getAnnotation(JsonProperty.class);
    return renamed == null || renamed.value().isEmpty() ? field.getName() : renamed.value();
  }

  /**
   * A nullable field may be omitted from a request. A response has it unless its record omits
   * nulls.
   */
  static void markFields(String name, Schema<?> schema, boolean request) {
    Class<?> type = RECORDS.get(name);
    if (type == null || schema.getProperties() == null) {
      return;
    }
    List<String> required = new ArrayList<>();
    for (RecordComponent field : type.getRecordComponents()) {
      boolean nullable = field.getAnnotatedType().isAnnotationPresent(Nullable.class);
      boolean omittable =
          request
              || type.isAnnotationPresent(JsonInclude.class)
              || field.getAccessor().isAnnotationPresent(JsonInclude.class);
      if (nullable) {
        schema.getProperties().computeIfPresent(nameOf(field), (_, property) -> orNull(property));
      }
      if (!nullable || !omittable) {
        required.add(nameOf(field));
      }
    }
    schema.setRequired(required);
    if (request) { // drops helper methods that look like getters
      schema
          .getProperties()
          .keySet()
          .retainAll(
              List.of(type.getRecordComponents()).stream().map(RecordSchemas::nameOf).toList());
    }
  }

  /** Wraps the schema instead of changing it, because Swagger shares instances between fields. */
  private static Schema<?> orNull(Schema<?> property) {
    Schema<?> union = new Schema<>();
    union.addAnyOfItem(property);
    union.addAnyOfItem(ofType("null"));
    union.setDescription(property.getDescription());
    if (property.getExample() != null) {
      union.setExample(property.getExample());
    }
    return union;
  }

  static Schema<?> ofType(String type) {
    Schema<?> schema = new Schema<>();
    schema.addType(type);
    return schema;
  }
}
