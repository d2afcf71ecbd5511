package id.kabar.orders.api;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A bean that reads every request field of a type. An error in such a field rejects the request,
 * even where the body is optional.
 */
public interface FieldReader<T> {

  Class<T> type();

  /**
   * Returns null if the value is empty or invalid.
   *
   * @throws InvalidValue for an error of the whole field
   */
  @Nullable T read(JsonNode value, String path, Fields fields);
}
