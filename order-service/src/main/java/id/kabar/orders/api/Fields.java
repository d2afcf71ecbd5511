package id.kabar.orders.api;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Collects the errors and warnings of a request's fields, so that one response lists them all. */
public final class Fields {

  private static final int MAX_LISTED = 100;

  private final Map<String, String> errors = new LinkedHashMap<>();
  private final Set<InvalidField> warnings = new LinkedHashSet<>();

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

  /** Records that a value was repaired or dropped. The message must not quote it. */
  public void warn(String name, String message) {
    if (warnings.size() < MAX_LISTED) {
      warnings.add(new InvalidField(name, message));
    }
  }

  List<InvalidField> warnings() {
    return List.copyOf(warnings);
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
      throw new InvalidRequest(errors());
    }
  }

  List<InvalidField> errors() {
    return errors.entrySet().stream()
        .limit(MAX_LISTED)
        .map(error -> new InvalidField(error.getKey(), error.getValue()))
        .toList();
  }
}
