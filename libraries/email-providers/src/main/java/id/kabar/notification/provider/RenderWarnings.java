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
  private static final ScopedValue<RenderWarnings> CURRENT = ScopedValue.newInstance();

  private static final int MAX_WARNINGS = 20;

  private final Set<String> found = new LinkedHashSet<>();
  private boolean senderReplaced;

  /** Renders on this thread, and collects the warnings. */
  public <T> T during(Supplier<T> rendering) {
    return ScopedValue.where(CURRENT, this).call(rendering::get);
  }

  public List<String> list() {
    return found.stream().limit(MAX_WARNINGS).toList();
  }

  public boolean senderReplaced() {
    return senderReplaced;
  }

  /** Passes everything on to the caller that collects warnings now. */
  public void repeat() {
    found.forEach(RenderWarnings::add);
    noteSender(senderReplaced);
  }

  /** Not one of the warnings, because it can apply to every email of an application. */
  public static void noteSender(boolean replaced) {
    if (CURRENT.isBound()) {
      CURRENT.get().senderReplaced = replaced;
    }
  }

  /** Has no effect unless the caller collects warnings. */
  public static void add(String warning) {
    if (CURRENT.isBound()) {
      CURRENT.get().found.add(warning);
    }
  }
}
