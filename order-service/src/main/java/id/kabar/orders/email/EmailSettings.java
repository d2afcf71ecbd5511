package id.kabar.orders.email;

import java.time.Duration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Settings of the emails that a shop requests with POST /emails.
 *
 * @param retention How long an email's template data is kept. Afterwards the email cannot be
 *     previewed, resent or recovered by reconciliation. Its kind and key stay. At least one day.
 * @param showPrivateSubjects Whether support and operators see the subjects of private messages
 *     that are not secret and arrived while this was on. A subject can contain a login code.
 */
@ConfigurationProperties("orders.emails")
public record EmailSettings(
    @DefaultValue("45d") Duration retention, @DefaultValue("false") boolean showPrivateSubjects) {

  public EmailSettings {
    if (retention.toDays() < 1) {
      throw new IllegalArgumentException("orders.emails.retention must be at least 1d");
    }
  }
}
