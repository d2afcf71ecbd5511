package id.kabar.orders.api;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the errors of a request's fields, so that one response lists them all. */
public final class Fields {

  private final Map<String, String> errors = new LinkedHashMap<>();

  /** Returns the parsed value, or null if the value is null or invalid. */
  public <V, T> @Nullable T read(String name, @Nullable V value, Function<V, @Nullable T> parser) {
    try {
      return value == null ? null : parser.apply(value);
    } catch (InvalidValue invalid) {
      reject(name, String.valueOf(invalid.getMessage()));
      return null;
    }
  }

  /** Records an error. Only the first error of a field is kept. */
  public void reject(String name, String message) {
    errors.putIfAbsent(name, message);
  }

  /** Whether none of these fields, and none of their elements, has an error. */
  public boolean areValid(String... names) {
    return errors.keySet().stream()
        .map(path -> path.split("\\[", 2)[0])
        .noneMatch(List.of(names)::contains);
  }

  /** Throws {@link InvalidRequest} if any field has an error. */
  public void requireValid() {
    if (!errors.isEmpty()) {
      throw new InvalidRequest(
          errors.entrySet().stream()
              .map(error -> new InvalidField(error.getKey(), error.getValue()))
              .toList());
    }
  }
}
