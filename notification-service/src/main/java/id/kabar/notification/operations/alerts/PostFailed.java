package id.kabar.notification.operations.alerts;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** The webhook did not confirm a message. Has no cause, whose text could contain the URL. */
final class PostFailed extends Exception {

  private static final Duration MIN_PAUSE = Duration.ofSeconds(30);

  private final Duration pause;

  PostFailed(String message, @Nullable Duration retryAfter) {
    super(message);
    this.pause = retryAfter == null || retryAfter.compareTo(MIN_PAUSE) < 0 ? MIN_PAUSE : retryAfter;
  }

  /** How long no instance may post. */
  Duration pause() {
    return pause;
  }
}
