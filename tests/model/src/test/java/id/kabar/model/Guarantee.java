package id.kabar.model;

import java.util.function.Supplier;

/** What a run can violate. */
enum Guarantee {
  NO_ERROR,
  VALID_REPORT_IS_ACCEPTED,
  NO_EMAIL_WITHOUT_COMMIT,
  NO_DUPLICATE,
  EMAILS_KEEP_THEIR_ORDER,
  NEWEST_REPORT_WINS,
  IGNORED_ROW_HAS_WARNING,
  RIGHT_RECIPIENT,
  RECEIPT_SHOWS_PAYMENT,
  RIGHT_SENDER,
  NO_EMAIL_AFTER_ERASURE,
  ERASED_DATA_IS_GONE,
  /** Support sees only the {@code to} of a mistyped email's row, and Kabar keeps no copy. */
  REJECTED_RECIPIENT_STAYS_IN_SHOP,
  /** Neither early nor late, and only a correction brings an address back. */
  DATA_EXPIRES_ON_TIME,
  EXPIRED_DATA_IS_GONE,
  /** It can be neither previewed nor resent. */
  EXPIRED_EMAIL_IS_UNAVAILABLE,
  EXPIRY_IS_NO_ERASURE,
  NO_EMAIL_AFTER_EXPIRY,
  SECRET_IS_KEPT,
  MESSAGE_ARRIVES_AS_WRITTEN,
  MESSAGE_STAYS_PRIVATE,
  LEDGER_IS_TRUE,
  /** In the ledger, SENT is final, and ERASED can become only SENT. */
  FINAL_STATE_STAYS,
  ROW_HAS_ITS_OUTCOME,
  ROW_SHOWS_NEED_FOR_PERSON,
  FINISHED_OUTCOME_STAYS,
  RESTORE_LEAVES_EMAIL_TO_PERSON,
  NO_DOUBT_DESPITE_OUTCOME,
  RESENT_BOUNCE_STAYS_CLOSED,
  COPIES_ARE_LISTED_APART,
  NOTHING_WITHHELD_WITHOUT_FAULT,
  SENDS_WITHOUT_ORDER_SERVICE,
  NOTHING_WAITS_FOREVER,
  /** An email kills at most five instances, and the others of its batch are sent. */
  CRASHES_END,
  MISSING_EMAIL_IS_NAMED,
  BALANCE_IS_COMPLETE,
  VIEWS_AGREE,
  /** An email is shown at the current or a former address only if its calls went there. */
  SHOWN_ADDRESS_IS_TRUE,
  /** "Handled" closes no email that has arrived, and no report with another error. */
  SUPPORT_CLOSES_ONLY_REJECTIONS,
  CORRECTED_ADDRESS_CAN_BE_TRIED,
  REFUSED_EMAIL_CAN_BE_REDIRECTED,
  ERASED_EMAIL_IS_NOT_RETRIED,
  /** Without {@code formerOnly}, an erasure covers no order that may be another person's. */
  ERASURE_REQUIRES_CHOICE,
  EXPORT_HAS_ONLY_OWN_DATA,
  EXPORT_LISTS_OWN_ORDERS,
  SEARCH_FINDS_CUSTOMER;

  /** Ends a run. */
  static final class Violation extends AssertionError {
    final Guarantee guarantee;

    /** What each step has changed. */
    String trace = "";

    Violation(Guarantee guarantee, String evidence, Throwable cause) {
      super(guarantee + " is violated: " + evidence, cause);
      this.guarantee = guarantee;
    }

    Violation withTrace(Trace steps) {
      trace = steps.toString();
      return this;
    }
  }

  void require(boolean holds, Supplier<String> evidence) {
    if (!holds) {
      throw new Violation(this, evidence.get(), null);
    }
  }
}
