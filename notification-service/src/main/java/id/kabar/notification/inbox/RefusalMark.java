package id.kabar.notification.inbox;

import java.time.Duration;

/** Whether a call has failed with a shared refusal, which {@link FailedCalls} defines. */
public sealed interface RefusalMark {

  RefusalMark NONE = new None();

  /** The failure is not a shared refusal. */
  record None() implements RefusalMark {}

  /** The email is retried until its mark is {@link FailedCalls#RETRY_PERIOD} old. */
  sealed interface Shared extends RefusalMark {
    Duration age();
  }

  /** This call has marked the email. */
  record First() implements Shared {
    @Override
    public Duration age() {
      return Duration.ZERO;
    }
  }

  /** The email was marked before this call. */
  record Repeated(Duration age) implements Shared {}
}
