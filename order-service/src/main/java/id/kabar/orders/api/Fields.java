package id.kabar.orders.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads fields by a rule each; one refusal names all that are at fault. */
public class Fields {

  private final List<InvalidField> errors = new ArrayList<>();

  /** Null where the value is null or at fault. */
  public final <V, T> @Nullable T read(
      String name, @Nullable V value, Function<V, @Nullable T> rule) {
    try {
      return value == null ? null : rule.apply(value);
    } catch (InvalidValue invalid) {
      fault(name, String.valueOf(invalid.getMessage()));
      return null;
    }
  }

  public final void fault(String name, String message) {
    errors.add(new InvalidField(name, message));
  }

  /**
   * To be called after all fields are read.
   *
   * @throws InvalidRequest if one was at fault
   */
  public void refuseFaults() {
    if (!errors.isEmpty()) {
      throw new InvalidRequest(errors);
    }
  }
}
