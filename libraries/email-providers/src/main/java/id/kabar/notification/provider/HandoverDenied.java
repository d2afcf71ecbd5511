package id.kabar.notification.provider;

import org.jspecify.annotations.Nullable;

/** The email must not be sent: its claim was lost, or the database is unavailable or slow. */
public final class HandoverDenied extends RuntimeException {

  public HandoverDenied(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
