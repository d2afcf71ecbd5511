package id.kabar.model;

/** What can happen in one step, and how often. {@link Run} defines each. */
enum Action {
  PAY(Theme.ALWAYS, 2),
  /** A payment whose email waits in the inbox. */
  QUEUE(Theme.ALWAYS, 3),
  /** Over HTTP, or with the target 2 through the table. An order keeps its entrance. */
  ORDER_CASH_ON_DELIVERY(Theme.ALWAYS, 2),
  PAY_ON_DELIVERY(Theme.ALWAYS, 2),
  /** A returning customer pays another order, with the address of an earlier one. */
  PAY_AGAIN(Theme.ALWAYS, 1),
  /** A paid or an unpaid order. */
  CANCEL(Theme.ALWAYS, 1),
  REVISE(Theme.ALWAYS, 2),
  SHIP_OR_TRACK(Theme.ALWAYS, 2),
  CORRECT(Theme.ALWAYS, 2),
  /** The shop repeats reports that Kabar has. */
  REPEAT_REPORTS(Theme.ALWAYS, 1),
  /**
   * If a group of emails waits, the target 1 adds a crash after its commit, and 2 one before it.
   */
  READ_TABLE(Theme.ALWAYS, 1),
  REFUND(Theme.ALWAYS, 1),
  /** The consumer stores the unread events while it has no capacity to claim them. */
  RECEIVE(Theme.ALWAYS, 1),
  /** The consumer stores the unread events, and due emails are claimed but not yet sent. */
  CLAIM(Theme.ALWAYS, 2),
  SEND(Theme.ALWAYS, 5),
  VERIFY(Theme.ALWAYS, 2),
  RECONCILE(Theme.ALWAYS, 1),
  /** Outcomes are posted, and they and the requested changes are written to the shop's table. */
  UPDATE_TABLE(Theme.ALWAYS, 2),
  /** The services work off everything, before a later fault can hide what an earlier one did. */
  RECOVER(Theme.ALWAYS, 2),
  /** Claims expire. */
  WAIT_AN_HOUR(Theme.ALWAYS, 1),
  /** Idempotency keys expire. */
  WAIT_A_DAY(Theme.ALWAYS, 1),

  BACK_UP(Theme.RESTORES, 1),
  BACK_UP_ORDERS(Theme.RESTORES, 1),
  BACK_UP_NOTIFICATIONS(Theme.RESTORES, 1),
  /** A backup with a new waiting email. */
  QUEUE_AND_BACK_UP(Theme.RESTORES, 4),
  /** The latest backup of {@code notifications}, on a new server and with a new instance. */
  RESTORE(Theme.RESTORES, 2),
  /** The same while the instance keeps running, as after a failover to a standby that lags. */
  FAIL_OVER(Theme.RESTORES, 1),
  /**
   * The latest backup of {@code orders}. Here and below, the target selects a {@link
   * Runbook.Source}.
   */
  LOSE_ORDERS(Theme.RESTORES, 3),
  FAIL_OVER_BOTH(Theme.RESTORES, 2),
  /** Minutes later, a snapshot of {@code orders} from just before that loss is put in place. */
  FAIL_OVER_BOTH_AND_RECOVER_ORDERS(Theme.RESTORES, 1),
  /** With a declaration, as by {@code kabar restore}. */
  RESTORE_BOTH(Theme.RESTORES, 1),
  /** The same with an empty Kafka. */
  LOSE_SERVER(Theme.RESTORES, 1),
  /** The service has run on a copy, and returns to the original, which has not restarted. */
  RETURN_TO_ORIGINAL(Theme.RESTORES, 1),
  /** The same with a new instance. */
  RESTART_ON_ORIGINAL(Theme.RESTORES, 2),
  /** A row's email is sent and has its outcome. */
  MAIL_ROW(Theme.RESTORES, 2),
  /** The provider rejects an email, and its row shows that it needs a person. */
  REJECT_ROW(Theme.RESTORES, 2),
  /** Here and below, the target selects when the backup is made; see {@link SupportCases}. */
  RESEND_BOUNCED_ROW(Theme.RESTORES, 2),
  RESEND_REJECTED_ROW(Theme.RESTORES, 1),
  /** Here and below, the server is lost while the resend waits. */
  LOSE_RESEND_OF_BOUNCED_ROW(Theme.RESTORES, 1),
  LOSE_RESEND_OF_REJECTED_ROW(Theme.RESTORES, 1),
  /** A restore loses a bounce and its sent resend, and the mailbox is read again. */
  LOSE_RESEND_OF_MAILBOX_BOUNCE(Theme.RESTORES, 1),
  /** Support corrects an unpaid order, and its payment row names the new address. */
  PAY_CORRECTED_ROW(Theme.RESTORES, 2),
  /** Two corrections with another order's back-dated row between them, and a lost server. */
  CORRECT_AROUND_BACK_DATED_ROW(Theme.RESTORES, 1),
  /** Support resends a row's email that has reached a stranger, and erases the stranger. */
  MAIL_ROW_TO_STRANGER(Theme.RESTORES, 1),
  /** Every refund has a shop's copy. */
  MAIL_REFUND_ROW(Theme.RESTORES, 1),
  /** "It arrived", for all of the shop's copies at once. */
  SETTLE_COPIES(Theme.RESTORES, 1),
  /** The table is up to date at each loss, and the first recovery has no backup yet. */
  LOSE_SERVER_TWICE(Theme.RESTORES, 1),
  READ_OUTCOMES(Theme.RESTORES, 1),
  BEGIN_TO_VERIFY(Theme.RESTORES, 1),
  /** With the target 2, sending is paused meanwhile, and the operator then finishes the restore. */
  REPEAT_LOST_ORDERS(Theme.RESTORES, 2),
  /** And the erasures. */
  REPEAT_CORRECTIONS(Theme.RESTORES, 1),
  ABANDON_LOST_ORDERS(Theme.RESTORES, 1),
  /** Possibly before the shop has repeated its reports. */
  ACCEPT_RESTORE(Theme.RESTORES, 1),

  /** The documented move to a new database server and an empty Kafka. */
  MOVE(Theme.INFRASTRUCTURE, 3),
  RESTART_DATABASE(Theme.INFRASTRUCTURE, 1),
  REDELIVER(Theme.INFRASTRUCTURE, 2),
  LOSE_KAFKA_RECORDS(Theme.INFRASTRUCTURE, 2),
  STOP_ORDER_SERVICE(Theme.INFRASTRUCTURE, 1),
  SEND_WITHOUT_ORDER_SERVICE(Theme.INFRASTRUCTURE, 1),
  /**
   * order-service accepts a correction while it rejects notification-service's credentials. With
   * the target 1 it then stops, and with the target 2 notification-service restarts too.
   */
  SEND_WITHOUT_CREDENTIALS(Theme.INFRASTRUCTURE, 1),
  STOP_RELAY(Theme.INFRASTRUCTURE, 1),
  START_SERVICES(Theme.INFRASTRUCTURE, 3),
  PAUSE(Theme.INFRASTRUCTURE, 1),
  RESUME(Theme.INFRASTRUCTURE, 2),

  SEND_AND_BE_REJECTED(Theme.FAILURES, 3),
  /**
   * The mail server refuses four new emails and all that are due, or with the target 1 defers them.
   * With the target 2, its reply mentions a limit.
   */
  REACH_LIMIT(Theme.FAILURES, 2),
  /** {@code kabar order --resend --to}, for an email that waits after a limit. */
  REDIRECT_REFUSED(Theme.FAILURES, 2),
  SEND_AND_LOSE_RESPONSE(Theme.FAILURES, 3),
  /**
   * The instance is killed after the provider has accepted an email, or with the target 2 a second
   * one.
   */
  SEND_AND_CRASH(Theme.FAILURES, 2),
  /**
   * A new email kills every instance that renders it, until Kabar sets it aside. With the target 1
   * it does so during its call, and with the target 2 there are two such emails.
   */
  KILL_SENDER(Theme.FAILURES, 1),
  CRASH(Theme.FAILURES, 2),
  FORCE_REPLAY(Theme.FAILURES, 2),
  DISCARD(Theme.FAILURES, 1),
  DISCARD_WAITING(Theme.FAILURES, 1),
  DISCARD_WAITING_RECEIPTS(Theme.FAILURES, 1),
  SEND_AGAIN(Theme.FAILURES, 3),
  /** On the support page, or with the target 2 for a selection of dead letters. */
  CONFIRM_ARRIVAL(Theme.FAILURES, 2),
  /** "Handled", for any email. The target 0 selects one that needs attention. */
  MARK_HANDLED(Theme.FAILURES, 2),
  COMPARE_VIEWS(Theme.FAILURES, 1),

  REPORT_DELIVERY(Theme.REPORTS, 2),
  REPORT_FAILURE(Theme.REPORTS, 4),
  REPORT_BOUNCE(Theme.REPORTS, 1),
  BOUNCE_TO_MAILBOX(Theme.REPORTS, 2),
  READ_MAILBOX(Theme.REPORTS, 1),
  /** A forced replay delivers a second copy, one of the two bounces, and a person reacts. */
  BOUNCE_ONE_OF_TWO_COPIES(Theme.REPORTS, 1),
  /** A staging copy has sent its own email about one of the events. */
  REPORT_OF_ANOTHER_INSTALLATION(Theme.REPORTS, 2),
  REPLAY(Theme.REPORTS, 4),
  RESEND(Theme.REPORTS, 1),
  CORRECT_AND_SEND_FAILED(Theme.REPORTS, 2),
  RUN_SCHEDULED_TASKS(Theme.REPORTS, 1),

  /** From A to B and back to A. */
  CORRECT_BACK(Theme.CUSTOMERS, 3),
  /** Over HTTP, a correction is followed by late retries of the older ones, which have no key. */
  CORRECT_AND_RETRY_LATE(Theme.CUSTOMERS, 2),
  /**
   * A correction becomes visible minutes after its time, as when its commit waits for a standby, or
   * the clock was set back. The target 1 makes a row invalid.
   */
  COMMIT_CORRECTION_LATE(Theme.CUSTOMERS, 2),
  CORRECT_AND_RESEND(Theme.CUSTOMERS, 2),
  /** The shop's correction commits in the middle of a resend. The target selects the request. */
  RESEND_PAST_CORRECTION(Theme.CUSTOMERS, 2),
  /** The same, and the replaced address is erased. */
  RESEND_PAST_ERASURE_OF_FORMER_ADDRESS(Theme.CUSTOMERS, 1),
  /** The customer is erased in the middle of a resend. */
  RESEND_PAST_ERASURE(Theme.CUSTOMERS, 1),
  ERASE(Theme.CUSTOMERS, 4),
  ERASE_FORMER_ADDRESS(Theme.CUSTOMERS, 4),

  PAY_BY_ROW(Theme.TABLE, 3),
  PAY_BY_INVALID_ROW(Theme.TABLE, 2),
  REFUND_BY_INVALID_ROW(Theme.TABLE, 1),
  CORRECT_BY_ROW(Theme.TABLE, 4),
  CORRECT_BY_INVALID_ROW(Theme.TABLE, 3),
  /** Here and below, the row's {@code created_at} is a minute, an hour or a day ago. */
  PAY_BY_BACK_DATED_ROW(Theme.TABLE, 2),
  CORRECT_BY_BACK_DATED_ROW(Theme.TABLE, 2),
  /** For an order that the shop reports only when it is paid. */
  CORRECT_BEFORE_ORDER(Theme.TABLE, 3),
  /** The edited order with a new address, and then its correction. */
  REVISE_AND_CORRECT(Theme.TABLE, 2),
  /** Support corrects an order that has an open row. */
  CORRECT_PAST_ROW(Theme.TABLE, 3),
  /** The same for an erasure. */
  ERASE_PAST_ROW(Theme.TABLE, 1),
  READ_TABLE_WHILE_SENDING(Theme.TABLE, 3),
  READ_TABLE_AND_CRASH(Theme.TABLE, 1),
  /** The reader polls until the rows that wait for their order have failed. */
  EXPIRE_ROWS(Theme.TABLE, 3),
  RETRY_ROW(Theme.TABLE, 2),
  RETRY_ALL_ROWS(Theme.TABLE, 3),
  /** A failed correction. */
  RETRY_WITH_ANOTHER_ADDRESS(Theme.TABLE, 2),
  DISMISS_ROW(Theme.TABLE, 1),
  REQUEST_FOR_INVALID_ADDRESS(Theme.TABLE, 1),
  /** "Handled", for every rejected report. */
  MARK_REPORTS_HANDLED(Theme.TABLE, 2),

  /** Here and below, the shop commits a report now, and Kabar receives it later. */
  ORDER_LATE(Theme.ARRIVAL, 2),
  PAY_LATE(Theme.ARRIVAL, 5),
  CANCEL_LATE(Theme.ARRIVAL, 4),
  REVISE_LATE(Theme.ARRIVAL, 2),
  REOPEN_LATE(Theme.ARRIVAL, 1),
  DELIVER_LATE_REPORT(Theme.ARRIVAL, 5),
  /** For an order that has a late report. */
  CANCEL_PAST_LATE_REPORT(Theme.ARRIVAL, 4),
  REVISE_PAST_LATE_REPORT(Theme.ARRIVAL, 3),
  REOPEN(Theme.ARRIVAL, 1),
  /** A row for an order that the shop reports only when it is paid. The target 1 adds revisions. */
  CANCEL_BEFORE_ORDER(Theme.ARRIVAL, 2),

  /** Done rows and Kafka's records expire. Here and below, the services keep running. */
  WAIT_A_WEEK(Theme.RETENTION, 1),
  /** Files, rejected reports and the payloads of failed rows expire. */
  WAIT_A_MONTH(Theme.RETENTION, 2),
  /** The ledger and closed dead letters expire. */
  WAIT_A_QUARTER(Theme.RETENTION, 1),
  /** A new order is paid, and then another customer's row pays under its number. */
  PAY_UNDER_USED_NUMBER(Theme.RETENTION, 1),
  /** The other customer's parcel, whose email must not go to the first. */
  SHIP_UNDER_USED_NUMBER(Theme.RETENTION, 2),

  /**
   * The retention of personal data passes. With the target 1, the wait ends a day earlier; with the
   * target 2, the latest backup precedes the expiry.
   */
  WAIT_FOR_EXPIRY(Theme.EXPIRY, 1),
  /** An expired order is reported again, and its new reports are retried after a correction. */
  REPORT_AFTER_EXPIRY(Theme.EXPIRY, 1),
  /** A restore loses the correction of an expired order, and the reports that followed it. */
  LOSE_CORRECTION_AFTER_EXPIRY(Theme.EXPIRY, 1),

  REQUEST(Theme.REQUESTS, 2),
  REQUEST_FOR_ANOTHER_RECIPIENT(Theme.REQUESTS, 1),
  REQUEST_STANDALONE(Theme.REQUESTS, 4),
  REQUEST_MISSPELT_KIND(Theme.REQUESTS, 1),
  /** Here and for secrets, the target selects the lifetime. */
  REQUEST_EXPIRING(Theme.REQUESTS, 3),
  REQUEST_SECRET(Theme.REQUESTS, 2),
  REQUEST_SECRET_BY_ROW(Theme.REQUESTS, 2),
  REQUEST_SECRET_BY_INVALID_ROW(Theme.REQUESTS, 1),
  /**
   * Here and below, the target 2 selects the table. A message for an order uses the order's
   * entrance.
   */
  MESSAGE_PRIVATE(Theme.REQUESTS, 3),
  MESSAGE_SECRET(Theme.REQUESTS, 1),
  MESSAGE_WITH_REFERENCE(Theme.REQUESTS, 2),
  MESSAGE_TO_STAFF(Theme.REQUESTS, 2),
  MESSAGE_FOR_ORDER(Theme.REQUESTS, 2),
  /** The same key with other content. */
  MESSAGE_REWRITTEN(Theme.REQUESTS, 2),
  /** Here and below, the message is a whole email. */
  MIME_PRIVATE(Theme.REQUESTS, 1),
  MIME_BULK(Theme.REQUESTS, 1),
  MIME_SECRET(Theme.REQUESTS, 1),
  MIME_WITH_REFERENCE(Theme.REQUESTS, 2),
  MIME_BCC_COPY(Theme.REQUESTS, 2),
  MIME_FOR_ORDER(Theme.REQUESTS, 3),
  MIME_REWRITTEN(Theme.REQUESTS, 1),
  /** Of a brand that has no folder before {@link #ADD_BRAND}. */
  PAY_FOR_NEW_BRAND(Theme.REQUESTS, 2),
  ADD_BRAND(Theme.REQUESTS, 1),
  SEND_AGAIN_ELSEWHERE(Theme.REQUESTS, 5),
  SEND_LATEST_ELSEWHERE(Theme.REQUESTS, 1),
  SEARCH(Theme.REQUESTS, 2),
  /** The first recipient of a standalone email that was sent again elsewhere. */
  ERASE_FORMER_RECIPIENT(Theme.REQUESTS, 2),
  ERASE_STANDALONE(Theme.REQUESTS, 2);

  /** A group of related actions. */
  enum Theme {
    RESTORES,
    INFRASTRUCTURE,
    FAILURES,
    REPORTS,
    CUSTOMERS,
    TABLE,
    REQUESTS,
    ARRIVAL,
    RETENTION,
    EXPIRY,
    ALWAYS
  }

  final Theme theme;
  final int weight;

  Action(Theme theme, int weight) {
    this.theme = theme;
    this.weight = weight;
  }
}
