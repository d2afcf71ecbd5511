package id.kabar.notification.sending;

import id.kabar.notification.sending.failure.Failure;

/** How the last call of an attempt ended. */
sealed interface CallOutcome {

  record Accepted(String messageId) implements CallOutcome {}

  record NotAccepted(Failure failure) implements CallOutcome {}

  /** The provider's adapter threw an exception that it should have reported as a failure. */
  record AdapterError(RuntimeException exception, boolean mayBeSent) implements CallOutcome {}

  record NotCalled() implements CallOutcome {}
}
