package id.kabar.notification.provider.smtp;

import java.time.Duration;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * The SMTP provider. The server and the login are Spring Boot's {@code spring.mail} settings.
 *
 * @param timeout Maximum time for one email, from connecting to the last reply. If unset, {@code
 *     email.timeout} applies when that is set, otherwise 60s.
 * @param connectTimeout Maximum time to open a TCP connection. If unset, {@code
 *     email.connect-timeout} applies when that is set, otherwise 10s.
 * @param maxConnections Maximum number of connections per instance. The pool shrinks automatically
 *     if the server allows fewer.
 * @param idleTimeout Time after which an unused connection is closed.
 * @param keyHeader Header that the server treats as an idempotency key, such as {@code
 *     Resend-Idempotency-Key}. Set it only if the server removes duplicates by this header.
 * @param vendor Service behind the server, which selects the metadata header for delivery reports:
 *     {@code ses}, {@code postmark}, {@code sendgrid}, {@code mailgun} or {@code none}. If unset,
 *     it is detected from the host name.
 */
@ConfigurationProperties("email.smtp")
record SmtpSettings(
    @Nullable Duration timeout,
    @Nullable Duration connectTimeout,
    @DefaultValue("8") int maxConnections,
    @DefaultValue("10s") Duration idleTimeout,
    @Nullable String keyHeader,
    @Nullable SmtpVendor vendor) {

  /** Words that are meant as a switch. Taken as a header name, they would cause duplicates. */
  private static final Pattern SWITCH = Pattern.compile("(?i)true|false|yes|no|on|off|none|null");

  SmtpSettings {
    keyHeader = keyHeader == null || keyHeader.isBlank() ? null : keyHeader.strip();
    if (keyHeader != null
        && (!keyHeader.matches("[A-Za-z][\\w-]*") || SWITCH.matcher(keyHeader).matches())) {
      throw new InvalidConfigurationPropertyValueException(
          "email.smtp.key-header",
          keyHeader,
          "Set a header name such as Resend-Idempotency-Key, or leave it unset.");
    }
    if (maxConnections < 1) {
      throw new InvalidConfigurationPropertyValueException(
          "email.smtp.max-connections", maxConnections, "Set it to at least 1.");
    }
    requirePositive("email.smtp.timeout", timeout);
    requirePositive("email.smtp.connect-timeout", connectTimeout);
    requirePositive("email.smtp.idle-timeout", idleTimeout);
  }

  private static void requirePositive(String name, @Nullable Duration value) {
    if (value != null && value.toMillis() < 1) {
      throw new InvalidConfigurationPropertyValueException(
          name, value, "Set a positive duration, such as 10s.");
    }
  }
}
