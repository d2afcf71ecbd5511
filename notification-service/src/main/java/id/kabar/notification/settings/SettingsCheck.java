package id.kabar.notification.settings;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;

/** Rejects settings that would break a guarantee, and logs settings that are obsolete. */
@Component
class SettingsCheck {

  private static final Logger log = LoggerFactory.getLogger(SettingsCheck.class);

  /** Instances share the rate, and one that finishes no email for minutes reports not ready. */
  private static final double MIN_RATE_LIMIT = 0.1;

  private static final Map<String, String> OBSOLETE =
      Map.of(
          "notification.listener.hold", "events no longer block their partition",
          "notification.dead-letters.replay-horizon", "every open dead letter can be replayed",
          "notification.dead-letters.replays-under-way", "replays no longer pass through Kafka",
          "notification.redrive.probe-pause",
              "use resilience4j.circuitbreaker.instances.email.wait-duration-in-open-state",
          "notification.redrive.report-every", "instances share one circuit breaker",
          "notification.topics.partitions", "use relay.topics.partitions of outbox-relay");

  SettingsCheck(NotificationSettings settings, EmailSettings email, Environment environment) {
    Binder explicit = Binder.get(environment);
    checkProvider(email, explicit);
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
    logObsolete(explicit);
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

  private static void logObsolete(Binder explicit) {
    List<String> set =
        OBSOLETE.entrySet().stream()
            .filter(each -> explicit.bind(each.getKey(), String.class).isBound())
            .map(each -> each.getKey() + " (" + each.getValue() + ")")
            .sorted()
            .toList();
    if (!set.isEmpty()) {
      log.warn("Ignoring obsolete settings: {}", String.join("; ", set));
    }
  }
}
