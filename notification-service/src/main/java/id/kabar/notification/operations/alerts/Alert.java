package id.kabar.notification.operations.alerts;

import java.time.Duration;

/**
 * The kinds of incident. Each has the delay of a Prometheus rule in {@code docs/*-alerts.yaml},
 * which {@code AlertTest} verifies. The names are stored.
 */
enum Alert {
  DEAD_LETTERS_OPEN(
      15,
      "Emails need an operator",
      "Open the dead letters, and replay or discard each one.",
      "No email needs an operator"),
  MANY_WRONG_ADDRESSES(
      1,
      "Unusually many addresses are wrong",
      "Look at Needs attention for a common cause, such as an import or a form that bots fill in.",
      "Wrong addresses are rare again"),
  BACKUP_OVERDUE(
      1,
      "No backup has completed for over 26 hours",
      "Run `kabar backup` in the server folder to see why it fails, and check its cron job.",
      "No backup is overdue"),
  EMAILS_LATE(
      5,
      "Emails wait too long to be sent",
      "Run `kabar notifications status`, and check the provider's status. The details of a waiting email show the provider's replies.",
      "Emails are sent in time again"),
  EVENTS_UNREAD(
      5,
      "Events are not read from Kafka",
      "Check that Kafka is running. notification-service's log shows the cause.",
      "Emails no longer wait in Kafka"),
  SEND_LOOP_FAILING(
      5,
      "The send loop keeps failing",
      "Fix the error that `kabar notifications status` shows. Sending resumes automatically.",
      "The send loop works again"),
  LISTENER_FAILING(
      5,
      "A listener keeps failing",
      "Fix the error that `kabar notifications status` shows.",
      "The listeners work again"),
  ORDER_SERVICE_UNAVAILABLE(
      5,
      "Requests to order-service fail",
      "Check that order-service and its database are running, and that it accepts notification-service's key.",
      "Emails no longer wait for order-service"),
  EMAILS_EXPIRED(
      1,
      "Emails expired",
      "Run `kabar emails --state EXPIRED`. The history of each shows the cause, such as a misspelt kind.",
      "No email has expired for an hour"),
  SENDING_SUSPENDED(
      2,
      "Sending is suspended",
      "Run `kabar notifications status` for the cause and the fix.",
      "Emails can be sent again"),
  FALLBACK_ACTIVE(
      2,
      "The primary provider takes no emails",
      "Run `kabar notifications status` for the cause and the fix.",
      "Emails can go through the primary provider again"),
  LEDGER_NOT_VERIFIED(
      2,
      "Sending is suspended until the ledger is verified",
      "Verification requires Kafka and the database. `kabar reconcile` shows which of them fails.",
      "Emails no longer wait for the ledger to be verified"),
  REPORTS_REJECTED(
      5,
      "Kabar rejected reports from the shop",
      "Run `kabar rejected` and `kabar shop-outbox`, then fix and repeat each report, or dismiss it.",
      "No rejected email or report is open"),
  OUTBOX_LATE(
      1,
      "Kabar's outbox is late",
      "Run `kabar outbox status` for the cause. If it gets no response, start outbox-relay.",
      "Emails no longer wait in Kabar's outbox"),
  KAFKA_UNAVAILABLE(
      1,
      "Kafka does not respond",
      "Start Kafka, or restore the connection to it. The events wait in Kabar's outbox, and are then published automatically.",
      "Kafka responds again"),
  SHOP_OUTBOX_LATE(
      2,
      "The shop's outbox is late",
      "Run `kabar shop-outbox` for the rows and their errors.",
      "Emails no longer wait in the shop's outbox"),
  SHOP_OUTBOX_UNREADABLE(
      2,
      "The shop's outbox cannot be read",
      "Check the shop's database and its table kabar_outbox. The rows are applied automatically after the fix.",
      "Emails in the shop's outbox can be read again"),
  EVENTS_MISSING(
      2,
      "Events are missing",
      "Run `kabar reconcile` to list them and to see why they are not recovered.",
      "No email is missing"),
  RECONCILIATION_FAILING(
      5,
      "Reconciliation fails",
      "Fix the cause that `kabar reconcile` shows. Reconciliation resumes automatically.",
      "Late and missing emails can be detected again"),
  TASK_FAILING(
      5,
      "A periodic task keeps failing",
      "Fix the cause that the overview and the service's log show. The task is retried automatically.",
      "The periodic tasks work again"),
  BOUNCES_UNREADABLE(
      15,
      "The mailbox of bounces cannot be read",
      "Check the mail server and the settings email.bounces.*. Emails are still sent.",
      "Bounces are read again");

  private final int delayMinutes;
  private final String problem;
  private final String advice;
  private final String resolution;

  Alert(int delayMinutes, String problem, String advice, String resolution) {
    this.delayMinutes = delayMinutes;
    this.problem = problem;
    this.advice = advice;
    this.resolution = resolution;
  }

  /** How long the condition must hold before an incident begins. */
  Duration delay() {
    return Duration.ofMinutes(delayMinutes);
  }

  String problem() {
    return problem;
  }

  String advice() {
    return advice;
  }

  String resolution() {
    return resolution;
  }

  /** The path of the operator page that shows the condition. */
  String page() {
    return this == DEAD_LETTERS_OPEN ? "dead-letters/" : "";
  }
}
