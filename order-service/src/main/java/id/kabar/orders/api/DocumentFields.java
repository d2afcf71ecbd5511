package id.kabar.orders.api;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The fields of a JSON object; one that nobody reads is a fault as well. */
public final class DocumentFields extends Fields {

  private static final int UNKNOWN_FIELDS_NAMED = 20;

  private final JsonNode document;
  private final Set<String> known = new HashSet<>();

  public DocumentFields(JsonNode document) {
    if (!document.isObject()) {
      throw new InvalidRequest("The body must be a JSON object.");
    }
    this.document = document;
  }

  /** Null where the field is absent, null or at fault. */
  public <T> @Nullable T read(String name, Function<JsonNode, @Nullable T> rule) {
    known.add(name);
    return read(name, document.hasNonNull(name) ? document.get(name) : null, rule);
  }

  /** Null where the field is at fault, or not given, which is a fault as well. */
  public <T> @Nullable T require(String name, Function<JsonNode, @Nullable T> rule) {
    if (!document.hasNonNull(name)) {
      fault(name, "is required");
    }
    return read(name, rule);
  }

  /** For a field that must be a text. */
  public <T> @Nullable T readText(String name, Function<String, @Nullable T> rule) {
    return read(name, value -> rule.apply(text(value)));
  }

  @Override
  public void refuseFaults() {
    document.propertyNames().stream()
        .filter(name -> !known.contains(name))
        .limit(UNKNOWN_FIELDS_NAMED)
        .forEach(name -> fault(name, "is not a field of an order"));
    super.refuseFaults();
  }

  public static String text(JsonNode value) {
    if (!value.isString()) {
      throw new InvalidValue("must be a string");
    }
    return value.stringValue();
  }
}
