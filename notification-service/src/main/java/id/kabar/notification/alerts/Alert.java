package id.kabar.notification.alerts;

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
      "Events are not read from Kafka, so emails are delayed",
      "Check that Kafka is running. `kabar doctor` and notification-service's log show the cause.",
      "Events are read from Kafka again"),
  ORDER_SERVICE_UNAVAILABLE(
      5,
      "Requests to order-service fail, so emails are delayed",
      "Check that order-service and its database are running. `kabar doctor` shows the cause.",
      "Requests to order-service succeed again"),
  EMAILS_EXPIRED(
      1,
      "Emails expired, so their recipients may have got none",
      "Run `kabar emails --state EXPIRED`. The history of each shows the cause, such as a misspelt kind.",
      "No email has expired for an hour"),
  SENDING_SUSPENDED(
      2,
      "Sending is suspended",
      "Run `kabar notifications status` for the cause and the fix.",
      "Sending is no longer suspended"),
  LEDGER_NOT_VERIFIED(
      2,
      "Sending is suspended until the ledger is verified",
      "Verification requires Kafka. Start Kafka, or run `kabar doctor` for the cause.",
      "The ledger is verified"),
  REPORTS_REJECTED(
      5,
      "Kabar rejected reports from the shop, so customers got no email",
      "Run `kabar rejected` and `kabar shop-outbox`, then fix and repeat each report, or dismiss it.",
      "No rejected report is open"),
  OUTBOX_LATE(
      1,
      "Kabar's outbox is late, so emails are delayed",
      "Check that Kafka and outbox-relay are running. `kabar outbox status` shows a pause and parked events.",
      "Kabar's outbox is no longer late"),
  SHOP_OUTBOX_LATE(
      2,
      "The shop's outbox is late, so emails are delayed",
      "Run `kabar shop-outbox` and `kabar doctor` for the cause.",
      "The shop's outbox is no longer late"),
  SHOP_OUTBOX_UNREADABLE(
      2,
      "The shop's outbox cannot be read, so its rows cause no emails",
      "Run `kabar doctor` for the cause. The rows are applied automatically after the fix.",
      "The shop's outbox can be read again"),
  EVENTS_MISSING(
      2,
      "Events are missing, so customers got no email",
      "Run `kabar reconcile` to list them and to see why they are not recovered.",
      "No event is missing"),
  RECONCILIATION_FAILING(
      5,
      "Reconciliation fails",
      "Check that order-service and Kafka are running and reachable. `kabar reconcile` shows the cause.",
      "Reconciliation no longer fails");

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
