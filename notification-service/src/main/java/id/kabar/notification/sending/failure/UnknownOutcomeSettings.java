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

  /**
   * The limit counts stored attempts, and release.sql keeps only this many per email. An attempt
   * that ended in a crash counts too, but the limit does not stop its repeat: {@link RepeatPolicy}
   * checks the limit only when a call returns with an unknown outcome.
   */
  private static final int MAX = 100;

  UnknownOutcomeSettings {
    if (maxUnknownAttempts < 1 || maxUnknownAttempts > MAX) {
      throw new InvalidConfigurationPropertyValueException(
          "email.max-unknown-attempts", maxUnknownAttempts, "Set a value from 1 to " + MAX + ".");
    }
  }
}
