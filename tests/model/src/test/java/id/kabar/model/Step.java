package id.kabar.model;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * An action that is valid in any state, so that any steps can be removed from a sequence.
 *
 * @param target selects a customer, an email, a row or a variant; many actions ignore it
 */
record Step(Action action, int target) {

  /** Longer than the permitted clock skew, so that "before" and "after" are unambiguous. */
  static final Duration DURATION = Duration.ofSeconds(3);

  <T> Optional<T> pick(List<T> candidates) {
    return candidates.isEmpty()
        ? Optional.empty()
        : Optional.of(candidates.get(target % candidates.size()));
  }

  @Override
  public String toString() {
    return target == 0 ? action.name() : action + ":" + target;
  }

  static Step parse(String text) {
    String[] parts = text.split(":", 2);
    return new Step(Action.valueOf(parts[0]), parts.length == 1 ? 0 : Integer.parseInt(parts[1]));
  }
}
