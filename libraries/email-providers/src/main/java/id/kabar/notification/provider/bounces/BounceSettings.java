package id.kabar.notification.provider.bounces;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The mailbox in which the bounces of SMTP emails arrive. Kabar only reads it.
 *
 * @param url The mailbox, such as {@code imaps://imap.example.com}. A port and a folder may follow,
 *     as in {@code imaps://imap.example.com:993/Bounces}. {@code imap://} requires STARTTLS, except
 *     on loopback. If empty, no mailbox is read.
 * @param username Login name. If empty, that of SMTP applies.
 * @param password Password. If empty, the password or the OAuth 2.0 token of SMTP applies.
 * @param sslBundle Name of the SSL bundle that trusts the server's certificate. If unset, the JVM's
 *     trust store applies.
 */
@ConfigurationProperties("email.bounces")
record BounceSettings(
    @DefaultValue("") String url,
    @DefaultValue("") String username,
    @DefaultValue("") String password,
    @Nullable String sslBundle) {

  /** Omits the password, because this text may be logged. */
  @Override
  public String toString() {
    return "BounceSettings[username=" + username + "]";
  }
}
