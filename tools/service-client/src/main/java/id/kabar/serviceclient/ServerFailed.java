package id.kabar.serviceclient;

import org.jspecify.annotations.Nullable;

/** A request to a server failed; the message gives the cause and the fix. */
public class ServerFailed extends RuntimeException {

  public ServerFailed(String message) {
    this(message, null);
  }

  public ServerFailed(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
