package id.kabar.notification.operations.alerts;

import id.kabar.notification.content.templates.Links;
import id.kabar.notification.inbox.RefusedEmails;
import id.kabar.notification.settings.EmailSettings;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.stereotype.Component;

/**
 * Writes the messages. They use bare links and no emphasis, because the markup for both differs
 * between Slack, Mattermost, Rocket.Chat and Discord.
 */
@Component
class Messages {

  private static final String REFUSED_ADVICE =
      "The mail server may limit the shop's emails, or addresses may be wrong. Correct those that are.";
  private static final String REFUSED_PAGE = "#/?state=REFUSED";

  private final DateTimeFormatter times;
  private final String sender;
  private final String pages;

  Messages(AlertSettings settings, @Value("${email.shop.name:}") String shop, EmailSettings email) {
    if (Links.httpUrl(settings.operatorUrl()).isEmpty()) {
      throw new InvalidConfigurationPropertyValueException(
          "notification.alerts.operator-url",
          settings.operatorUrl(),
          "Use a URL such as https://kabar.shop.example.");
    }
    this.times =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm VV", Locale.ROOT).withZone(email.timeZone());
    this.sender = shop.isBlank() ? "Kabar" : "Kabar, " + shop;
    this.pages = settings.operatorUrl().replaceFirst("/*$", "/");
  }

  /** Has the time of the change, because a retry may post the message much later. */
  String about(Observation observation, Instant since, long refused) {
    Alert alert = observation.alert();
    String time = since(since);
    if (observation.holds()) {
      return problem("Problem: " + effect(observation) + time, observation);
    }
    return resolved(alert.resolution() + time, alert.page(), refused);
  }

  private String resolved(String resolution, String page, long refused) {
    String headline = "Resolved: " + resolution;
    return refused == 0
        ? message(headline, "No action is needed.", page)
        : message(headline, refused(refused) + "\n" + REFUSED_ADVICE, REFUSED_PAGE);
  }

  String about(RefusedEmails emails) {
    return message("Notice: " + refused(emails.count()), REFUSED_ADVICE, REFUSED_PAGE);
  }

  private static String refused(long count) {
    return count == 1
        ? "1 email was refused and is being retried."
        : count + " emails were refused and are being retried.";
  }

  String about(WrongAddresses wrong) {
    return message(
        "Notice: Some customers got no email, because of a wrong address or a full mailbox.",
        "Emails that wait for support: "
            + wrong.open()
            + ".\nCorrect each address, or mark the email as handled.",
        "#/?attention=1");
  }

  String reminder(Observation observation) {
    return problem("Still open: " + effect(observation) + ".", observation);
  }

  String databaseFails(Instant since) {
    return message(
        "Problem: Customers' emails may be delayed" + since(since),
        "The database of notification-service is failing. Other alerts may wait until it recovers.\nCheck whether its disk is full and whether PostgreSQL runs. Start with `kabar doctor`.",
        "");
  }

  String databaseRecovered(Instant since, long refused) {
    return resolved(
        "Emails no longer wait for the database of notification-service" + since(since),
        "",
        refused);
  }

  /** Ends a sentence. */
  String since(Instant time) {
    return " (since " + times.format(time) + ").";
  }

  String test() {
    return message("Test: Alerts reach this channel.", "No action is needed.", "");
  }

  private String problem(String headline, Observation observation) {
    Alert alert = observation.alert();
    String body = alert.problem() + ". " + observation.detail() + "\n" + alert.advice();
    String more = observation.delay() == null ? "" : " `kabar doctor` checks every step.";
    return message(headline, body + more, alert.page());
  }

  private static String effect(Observation observation) {
    return switch (observation.alert()) {
      case DEAD_LETTERS_OPEN,
          MANY_WRONG_ADDRESSES,
          EMAILS_EXPIRED,
          REPORTS_REJECTED,
          BOUNCES_UNREADABLE ->
          "Some customers may have got no email";
      case BACKUP_OVERDUE -> "Customers are not affected, but Kabar's data is at risk";
      case TASK_FAILING -> "A background task fails";
      case FALLBACK_ACTIVE -> "Customers' emails go through the fallback provider";
      case EMAILS_LATE,
          EVENTS_UNREAD,
          SEND_LOOP_FAILING,
          LISTENER_FAILING,
          EVENTS_MISSING,
          ORDER_SERVICE_UNAVAILABLE,
          SENDING_SUSPENDED,
          LEDGER_NOT_VERIFIED,
          OUTBOX_LATE,
          KAFKA_UNAVAILABLE,
          SHOP_OUTBOX_LATE,
          SHOP_OUTBOX_UNREADABLE,
          RECONCILIATION_FAILING ->
          "Customers' emails " + (observation.delay() == null ? "may be" : "are") + " delayed";
    };
  }

  private String message(String headline, String body, String page) {
    return "[" + sender + "] " + headline + "\n" + body + "\n" + pages + page;
  }
}
