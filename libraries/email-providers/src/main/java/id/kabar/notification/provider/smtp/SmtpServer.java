package id.kabar.notification.provider.smtp;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.Stage;
import jakarta.mail.Session;
import java.util.List;
import java.util.Objects;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/** Opens connections to the server that {@code spring.mail} describes. */
final class SmtpServer {

  private final String host;
  private final SmtpLogin login;
  private final SessionProperties properties;
  private final FirstLogin firstLogin = new FirstLogin();

  /** The ports to try in order; only the working one once a connection has succeeded. */
  private volatile List<Integer> ports;

  SmtpServer(
      JavaMailSenderImpl mail, SmtpLogin login, SessionProperties properties, List<Integer> ports) {
    this.host = Objects.requireNonNullElse(mail.getHost(), "");
    if (!host.matches("[^\\s:/@\"']+|\\[?[\\p{XDigit}.]*(:[\\p{XDigit}.]*){2,}]?")) {
      throw new InvalidConfigurationPropertyValueException(
          "spring.mail.host",
          host,
          "The smtp provider needs a host name such as smtp.example.com, without a scheme or port."
              + " The port belongs in spring.mail.port.");
    }
    this.login = login;
    this.properties = properties;
    this.ports = ports;
  }

  /** Without a configured port, a client with a login prefers the submission port (RFC 6409). */
  static List<Integer> portsOf(
      JavaMailSenderImpl mail, SmtpLogin login, SessionProperties properties) {
    int configured = mail.getPort() > 0 ? mail.getPort() : properties.port().orElse(0);
    if (configured > 0) {
      return List.of(configured);
    }
    if (properties.usesImplicitTls()) {
      return List.of(465);
    }
    return login.username() == null ? List.of(25) : List.of(587, 25);
  }

  String host() {
    return host;
  }

  SmtpConnection connect() {
    return login.username() == null
        ? connectToAnyPort()
        : firstLogin.connect(this::connectToAnyPort);
  }

  private SmtpConnection connectToAnyPort() {
    List<Integer> candidates = ports;
    try {
      return connect(candidates.getFirst());
    } catch (EmailNotSent e) {
      if (candidates.size() == 1
          || e.report().stage() != Stage.CONNECT
          || e.report().status() != null) {
        throw e;
      }
      try {
        return connect(candidates.getLast());
      } catch (EmailNotSent second) {
        throw second.withText(second.report().text() + "; first tried " + e.report().text());
      }
    }
  }

  private SmtpConnection connect(int port) {
    var socket = new ConnectionSocket();
    var connection =
        new SmtpConnection(
            Session.getInstance(properties.forConnection(socket)),
            properties.protocol(),
            socket,
            login);
    connection.open(host, port);
    ports = List.of(port);
    return connection;
  }

  String describe(SmtpConnection connection) {
    String connected =
        "Connected to "
            + host
            + ":"
            + ports.getFirst()
            + (connection.isSSL() ? " with TLS" : " without TLS");
    if (connection.isLoggedIn()) {
      return connected + " and logged in";
    }
    return connected
        + "; not logged in, because "
        + (login instanceof SmtpLogin.Password(var username, var password)
                && (username == null || password == null)
            ? "spring.mail.username or spring.mail.password is unset"
            : "the server does not offer AUTH");
  }
}
