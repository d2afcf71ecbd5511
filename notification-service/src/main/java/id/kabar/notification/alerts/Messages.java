package id.kabar.notification.alerts;

import id.kabar.notification.content.templates.Links;
import java.time.Instant;
import java.time.ZoneOffset;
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

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final String sender;
  private final String pages;

  Messages(AlertSettings settings, @Value("${email.shop.name:}") String shop) {
    if (Links.httpUrl(settings.operatorUrl()).isEmpty()) {
      throw new InvalidConfigurationPropertyValueException(
          "notification.alerts.operator-url",
          settings.operatorUrl(),
          "Use a URL such as https://kabar.shop.example.");
    }
    this.sender = shop.isBlank() ? "Kabar" : "Kabar, " + shop;
    this.pages = settings.operatorUrl().replaceFirst("/*$", "/");
  }

  /** Has the time of the change, because a retry may post the message much later. */
  String about(Observation observation, Instant since) {
    Alert alert = observation.alert();
    String time = since(since);
    return observation.holds()
        ? problem("Problem: " + alert.problem() + time, observation)
        : message("Resolved: " + alert.resolution() + time, "No action is needed.", alert.page());
  }

  String about(WrongAddresses wrong) {
    return message(
        "Notice: Some emails had a wrong address or a full mailbox.",
        "Emails that wait for support: "
            + wrong.open()
            + ".\nCorrect each address, or mark the email as handled.",
        "#/?attention=1");
  }

  String reminder(Observation observation) {
    return problem("Still open: " + observation.alert().problem() + ".", observation);
  }

  String databaseFails(Instant since) {
    return message(
        "Problem: The database of notification-service is failing" + since(since),
        "Emails and other alerts may wait until it recovers.\nCheck whether its disk is full and whether PostgreSQL runs. Start with `kabar doctor`.",
        "");
  }

  String databaseRecovered(Instant since) {
    return message(
        "Resolved: The database of notification-service works again" + since(since),
        "No action is needed.",
        "");
  }

  /** Ends a sentence. */
  static String since(Instant time) {
    return " (since " + TIME.format(time) + ").";
  }

  String test() {
    return message("Test: Alerts reach this channel.", "No action is needed.", "");
  }

  private String problem(String headline, Observation observation) {
    Alert alert = observation.alert();
    return message(headline, observation.detail() + "\n" + alert.advice(), alert.page());
  }

  private String message(String headline, String body, String page) {
    return "[" + sender + "] " + headline + "\n" + body + "\n" + pages + page;
  }
}
