package id.kabar.notification.provider.sendgrid;

import java.net.URI;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * SendGrid.
 *
 * @param url Base URL of SendGrid's API; {@code https://api.eu.sendgrid.com} for EU subusers.
 * @param apiKey API key with the Mail Send permission.
 * @param webhookKeys Verification key of the signed Event Webhook. Enables {@code
 *     /webhooks/sendgrid}. List two during a rotation.
 */
@ConfigurationProperties("email.sendgrid")
record SendGridSettings(
    @DefaultValue("https://api.sendgrid.com") URI url,
    @Nullable String apiKey,
    @DefaultValue List<String> webhookKeys) {

  @Override
  public String toString() {
    return "SendGridSettings[url=" + url + "]";
  }
}
