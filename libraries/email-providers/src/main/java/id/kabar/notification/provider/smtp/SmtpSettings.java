package id.kabar.notification.provider.smtp;

import id.kabar.notification.oauth.OAuthClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;

/**
 * The SMTP provider. The server and a password are Spring Boot's {@code spring.mail} settings.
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
 * @param envelopeOnly Whether the server delivers only to the envelope's recipient, as Postfix and
 *     Exim do, so that a MIME message keeps its To and Cc. A server that mails the addresses in
 *     these headers would send duplicates. If unset, true for SES, Postmark and SendGrid.
 */
@ConfigurationProperties("email.smtp")
record SmtpSettings(
    @Nullable Duration timeout,
    @Nullable Duration connectTimeout,
    @DefaultValue("8") int maxConnections,
    @DefaultValue("10s") Duration idleTimeout,
    @Nullable String keyHeader,
    @Nullable SmtpVendor vendor,
    @Nullable Boolean envelopeOnly,
    @DefaultValue OAuth2 oauth2) {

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

  /**
   * The login with XOAUTH2 and the client credentials grant, as Microsoft 365 requires.
   *
   * @param tokenUri Token endpoint, such as {@code
   *     https://login.microsoftonline.com/TENANT_ID/oauth2/v2.0/token}. Setting it replaces the
   *     password. The mailbox is {@code spring.mail.username}, or else the sender's address.
   * @param clientId Id of the application at the issuer.
   * @param clientSecret Secret of that application.
   * @param scopes Scopes to request.
   * @param sslBundle Name of the SSL bundle that trusts the certificate of the token endpoint. If
   *     unset, the JVM's trust store applies.
   */
  record OAuth2(
      @Nullable String tokenUri,
      @DefaultValue("") String clientId,
      @DefaultValue("") String clientSecret,
      @DefaultValue("https://outlook.office365.com/.default") List<String> scopes,
      @Nullable String sslBundle) {

    OAuth2 {
      if ((tokenUri == null) != clientId.isEmpty()
          || (tokenUri == null) != clientSecret.isEmpty()) {
        throw new IllegalArgumentException(
            "Set all of email.smtp.oauth2.token-uri, email.smtp.oauth2.client-id and email.smtp.oauth2.client-secret, or none");
      }
      if (tokenUri != null && !tokenUri.matches("https?://[^\\s<>{}]+")) {
        throw new InvalidConfigurationPropertyValueException(
            "email.smtp.oauth2.token-uri",
            tokenUri,
            "Set a URL such as https://login.microsoftonline.com/TENANT_ID/oauth2/v2.0/token.");
      }
    }

    /** Null if a password is used. Microsoft documents the secret in the request body. */
    @Nullable OAuthClient client() {
      return tokenUri == null
          ? null
          : new OAuthClient(
              "the mail server", tokenUri, clientId, clientSecret, true, scopes, Map.of());
    }

    /** Omits the secret, because this text may be logged. */
    @Override
    public String toString() {
      return "OAuth2[tokenUri=" + tokenUri + ", clientId=" + clientId + "]";
    }
  }

  private static void requirePositive(String name, @Nullable Duration value) {
    if (value != null && value.toMillis() < 1) {
      throw new InvalidConfigurationPropertyValueException(
          name, value, "Set a positive duration, such as 10s.");
    }
  }
}
