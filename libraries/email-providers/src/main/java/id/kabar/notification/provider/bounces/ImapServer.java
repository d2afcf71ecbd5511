package id.kabar.notification.provider.bounces;

import static java.util.Objects.requireNonNullElse;

import id.kabar.notification.provider.smtp.SmtpLogin;
import id.kabar.support.link.HostLink;
import id.kabar.support.tls.RequiredTls;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Store;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.iap.ProtocolException;
import org.eclipse.angus.mail.iap.Response;
import org.eclipse.angus.mail.imap.IMAPStore;
import org.eclipse.angus.mail.imap.protocol.IMAPProtocol;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;

/**
 * Logs in to the server that {@code email.bounces} describes, over verified TLS if it is remote.
 */
final class ImapServer {

  static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final Pattern URL =
      Pattern.compile(
          "(?<protocol>imaps?)://(?<host>[\\w.-]+|\\[[\\p{XDigit}:.]+])(:(?<port>\\d{1,5}))?(/|/(?<folder>.+))?");

  private final Matcher url;
  private final String username;
  private final SmtpLogin login;
  private final Session session;

  ImapServer(BounceSettings settings, SmtpLogin smtp, @Nullable SslBundle trust) {
    url = URL.matcher(settings.url());
    if (!url.matches()) { // without the value, which may contain a password
      throw new IllegalArgumentException(
          "Set email.bounces.url to a URL such as imaps://imap.example.com, without a login.");
    }
    username =
        settings.username().isEmpty()
            ? requireNonNullElse(smtp.username(), "")
            : settings.username();
    login =
        settings.password().isEmpty()
            ? smtp
            : new SmtpLogin.Password(username, settings.password());
    if (username.isEmpty()
        || (login instanceof SmtpLogin.Password password && password.secret() == null)) {
      throw new IllegalArgumentException(
          "Set email.bounces.username and email.bounces.password, because SMTP has no login that the mailbox could share.");
    }
    String prefix = "mail." + url.group("protocol") + ".";
    var properties = new Properties();
    properties.put(prefix + "connectiontimeout", Long.toString(TIMEOUT.toMillis()));
    properties.put(prefix + "starttls.required", Boolean.toString(RequiredTls.forLogin(host())));
    properties.put(prefix + "ssl.checkserveridentity", "true");
    properties.put(prefix + "socketFactory.fallback", "false");
    if (trust != null) {
      properties.put(prefix + "ssl.socketFactory", trust.createSslContext().getSocketFactory());
    }
    if (login instanceof SmtpLogin.Token) {
      properties.put(prefix + "auth.mechanisms", "XOAUTH2");
    }
    session = Session.getInstance(properties);
  }

  /** The connection has no read timeout, so only the watchdog may run its requests. */
  Store connect(Watchdog watchdog) throws MessagingException {
    Store store = storeWith(watchdog);
    int port = Integer.parseInt(requireNonNullElse(url.group("port"), "-1"));
    try {
      store.connect(host(), port, username, login.secret());
    } catch (AuthenticationFailedException e) {
      login.onRejected();
      throw e;
    }
    return store;
  }

  private Store storeWith(Watchdog watchdog) {
    String protocol = url.group("protocol");
    return new IMAPStore(session, null, protocol, protocol.equals("imaps")) {
      @Override
      protected IMAPProtocol newIMAPProtocol(String host, int port)
          throws IOException, ProtocolException {
        return new IMAPProtocol(name, host, port, session.getProperties(), isSSL, logger) {
          @Override
          public Response readResponse() throws IOException, ProtocolException {
            watchdog.beforeResponse();
            Response response = super.readResponse();
            watchdog.note(response);
            return response;
          }
        };
      }
    };
  }

  /** Why the host link has not reached this server. */
  Optional<String> linkFailure() {
    return HostLink.failureOf(url.group());
  }

  String folder() {
    return requireNonNullElse(url.group("folder"), "INBOX");
  }

  private String host() {
    return url.group("host");
  }
}
