package id.kabar.relay.operator;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Which events an operator selects; a criterion that is null matches every event. */
final class Criteria {

  private final Map<String, @Nullable String> values = new LinkedHashMap<>();

  Criteria with(String name, @Nullable Object value) {
    values.put(name, value == null ? null : value.toString());
    return this;
  }

  boolean isEverything() {
    return values.values().stream().allMatch(Objects::isNull);
  }

  /** By the names that {@link OperatorSql} has for them. */
  Map<String, @Nullable String> parameters() {
    return values;
  }

  /** The text for audit records. */
  @Override
  public String toString() {
    return isEverything()
        ? "everything"
        : values.entrySet().stream()
            .filter(each -> each.getValue() != null)
            .map(Object::toString)
            .collect(Collectors.joining(", "));
  }
}
