package id.kabar.notification.provider.smtp;

import id.kabar.notification.oauth.ClientCredentials;
import id.kabar.notification.oauth.OAuthClient;
import id.kabar.notification.provider.HttpApi;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.notification.settings.Mailbox;
import id.kabar.notification.settings.SslBundleSetting;
import java.time.Clock;
import java.time.Duration;
import java.util.Objects;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/** Creates the login that the settings describe, which the mailbox of bounces shares. */
@Component
public final class SmtpLogins {

  private final ObjectProvider<JavaMailSenderImpl> springMail;
  private final SmtpSettings.OAuth2 oauth2;
  private final EmailSettings email;
  private final SslBundles bundles;
  private final Clock clock;

  SmtpLogins(
      ObjectProvider<JavaMailSenderImpl> springMail,
      SmtpSettings settings,
      EmailSettings email,
      SslBundles bundles,
      Clock clock) {
    this.springMail = springMail;
    this.oauth2 = settings.oauth2();
    this.email = email;
    this.bundles = bundles;
    this.clock = clock;
  }

  /** The timeout applies to each request for a token. */
  public SmtpLogin create(Duration timeout) {
    JavaMailSenderImpl mail = springMail.getIfAvailable(JavaMailSenderImpl::new);
    OAuthClient client = oauth2.client();
    if (client == null) {
      return new SmtpLogin.Password(mail.getUsername(), mail.getPassword());
    }
    SslBundle ssl =
        SslBundleSetting.resolve(bundles, "email.smtp.oauth2.ssl-bundle", oauth2.sslBundle());
    var http = RestClient.builder().requestFactory(HttpApi.requests(timeout, timeout, 1, ssl));
    return new SmtpLogin.Token(
        Objects.requireNonNullElse(mail.getUsername(), Mailbox.parse(email.from()).address()),
        new ClientCredentials(client, http, clock),
        timeout);
  }
}
