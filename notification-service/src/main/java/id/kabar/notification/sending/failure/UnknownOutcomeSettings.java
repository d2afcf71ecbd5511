package id.kabar.notification.sending.failure;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * Repeats of calls that the provider may have accepted.
 *
 * @param maxUnknownAttempts Total number of calls with an unknown outcome after which an email is
 *     no longer repeated under its idempotency key, and an operator decides.
 */
@ConfigurationProperties("email")
record UnknownOutcomeSettings(@DefaultValue("8") int maxUnknownAttempts) {

  /** The store keeps this many attempts per email, so a higher limit would never be reached. */
  private static final int MAX = 100;

  UnknownOutcomeSettings {
    if (maxUnknownAttempts < 1 || maxUnknownAttempts > MAX) {
      throw new InvalidConfigurationPropertyValueException(
          "email.max-unknown-attempts", maxUnknownAttempts, "Set a value from 1 to " + MAX + ".");
    }
  }
}
