package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.RefusalMark;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;

/** Diagnoses and verdicts of an email without a brand. */
public final class GivenFailures {

  private GivenFailures() {}

  public static Diagnosis diagnosis(FailureReport report) {
    return Diagnosis.of(report, false);
  }

  public static Failure failure(FailureReport report, FailureKind kind, Scope scope) {
    return new Failure(diagnosis(report), kind, scope, RefusalMark.NONE);
  }
}
