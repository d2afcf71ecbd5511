package id.kabar.notification.provider;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What is wrong with an email that can still be sent. A warning names a field as its template does,
 * and never quotes the data, which may be secret.
 */
public final class RenderWarnings {

  /** Templates are shared between emails, and JMustache passes no state to a lambda. */
  private static final ScopedValue<Set<String>> CURRENT = ScopedValue.newInstance();

  private static final int MAX_WARNINGS = 20;

  private final Set<String> found = new LinkedHashSet<>();

  /** Renders on this thread, and collects the warnings. */
  public <T> T during(Supplier<T> rendering) {
    return ScopedValue.where(CURRENT, found).call(rendering::get);
  }

  public List<String> list() {
    return found.stream().limit(MAX_WARNINGS).toList();
  }

  /** Has no effect unless the caller collects warnings. */
  public static void add(String warning) {
    if (CURRENT.isBound()) {
      CURRENT.get().add(warning);
    }
  }
}
