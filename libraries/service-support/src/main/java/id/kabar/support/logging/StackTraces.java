package id.kabar.support.logging;

import org.springframework.core.NestedExceptionUtils;

/** For logging a failure whose message may quote a payload or a secret. */
public final class StackTraces {

  private StackTraces() {}

  /** Keeps only the class name and the stack trace of the root cause. */
  public static Throwable withoutMessage(Throwable failure) {
    Throwable cause = NestedExceptionUtils.getMostSpecificCause(failure);
    var copy = new Throwable(cause.getClass().getName());
    copy.setStackTrace(cause.getStackTrace());
    return copy;
  }
}
