package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.RefusalMark;

/**
 * What is known about a failed call before its verdict.
 *
 * @param suspendedForIt whether sending is already suspended for the same reply
 * @param failedBefore whether the email's previous call failed too, in any way
 * @param othersSucceeded whether another email was accepted since this one began to fail this way
 */
record Evidence(
    Call call,
    Diagnosis diagnosis,
    RefusalMark mark,
    boolean suspendedForIt,
    boolean failedBefore,
    boolean othersSucceeded) {

  /**
   * Whether the failure shows nothing about other emails. The shop's copies all go to the same few
   * addresses, and the retry of a shared refusal may go to a mistyped one.
   */
  boolean isIsolated() {
    return othersSucceeded || call.shopCopy() || mark instanceof RefusalMark.Repeated;
  }

  Failure verdict(Scope scope) {
    return new Failure(diagnosis, diagnosis.kind(), scope, mark);
  }
}
