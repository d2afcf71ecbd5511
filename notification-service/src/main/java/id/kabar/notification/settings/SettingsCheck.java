package id.kabar.notification.settings;

import java.time.Duration;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Rejects settings that would break a guarantee. */
@Component
class SettingsCheck {

  /** Instances share the rate, and one that finishes no email for minutes reports not ready. */
  private static final double MIN_RATE_LIMIT = 0.1;

  SettingsCheck(NotificationSettings settings, EmailSettings email, Environment environment) {
    checkProvider(email, Binder.get(environment));
    checkCounts(settings);
    require(
        settings.deadLetters().publishTimeout().toSeconds() >= 1,
        "notification.dead-letters.publish-timeout",
        settings.deadLetters().publishTimeout(),
        "A healthy broker would time out: set at least 1s.");
    Duration redelivery =
        settings.topics().retention().plus(settings.topics().deadLetterRetention());
    require(
        settings.ledger().retention().compareTo(redelivery) >= 0,
        "notification.ledger.retention",
        settings.ledger().retention(),
        "Kafka can redeliver an event for "
            + redelivery.toDays()
            + " days (notification.topics.retention plus notification.topics.dead-letter-retention),"
            + " and a pruned event would be sent again: set at least that.");
  }

  private static void checkProvider(EmailSettings email, Binder explicit) {
    require(
        email.rateLimit() == 0 || email.rateLimit() >= MIN_RATE_LIMIT,
        "email.rate-limit",
        email.rateLimit(),
        "Set the calls per second, at least " + MIN_RATE_LIMIT + ", or 0 for no limit.");
    require(
        String.valueOf(email.url().getScheme()).matches("(?i)https?"),
        "email.url",
        email.url(),
        "Set a URL that starts with https:// or http://.");
    boolean usesSmtpDefault =
        email.provider().equalsIgnoreCase("smtp")
            && !explicit.bind("email.timeout", String.class).isBound();
    require(
        usesSmtpDefault || email.connectTimeout().compareTo(email.timeout()) < 0,
        "email.connect-timeout",
        email.connectTimeout(),
        "It must be shorter than the "
            + email.timeout().toMillis()
            + " ms of a whole call: lower it, or raise email.timeout.");
  }

  private static void checkCounts(NotificationSettings settings) {
    Map.of(
            "in-flight", settings.inFlight(),
            "listener.concurrency", settings.listener().concurrency(),
            "ledger.prune-batch", settings.ledger().pruneBatch(),
            "dead-letters.replays-per-second", settings.deadLetters().replaysPerSecond(),
            "redrive.rate", settings.redrive().rate(),
            "redrive.batch", settings.redrive().batch())
        .forEach(
            (name, count) ->
                require(count >= 1, "notification." + name, count, "Set it to at least 1."));
  }

  private static void require(boolean valid, String property, Object value, String reason) {
    if (!valid) {
      throw new InvalidConfigurationPropertyValueException(property, value, reason);
    }
  }
}
