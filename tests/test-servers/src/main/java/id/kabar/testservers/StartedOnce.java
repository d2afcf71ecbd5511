package id.kabar.testservers;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts a server at its first use. If that fails, every use throws the same exception; a static
 * initializer would report only that its class could not be initialized.
 */
final class StartedOnce<S> {

  private final Supplier<S> start;
  private @Nullable S server;
  private @Nullable RuntimeException failure;

  StartedOnce(Supplier<S> start) {
    this.start = start;
  }

  synchronized S get() {
    if (failure != null) {
      throw failure;
    }
    if (server == null) {
      try {
        server = start.get();
      } catch (RuntimeException e) {
        failure = e;
        throw e;
      }
    }
    return server;
  }
}
