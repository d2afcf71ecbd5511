package id.kabar.notification.operations.support;

/** What support staff can do about an email. */
enum EmailAction {
  CORRECT_ADDRESS,
  SEND_AGAIN,
  SEND_TO_CUSTOMER,
  CONFIRM_ARRIVED,
  MARK_HANDLED,
  PREVIEW,
  /** Only for operators. */
  DISCARD
}
