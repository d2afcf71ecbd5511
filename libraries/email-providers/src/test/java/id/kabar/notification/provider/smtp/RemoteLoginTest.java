package id.kabar.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.Stage;
import id.kabar.testservers.ScriptedSmtp;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/** A login at a mail server that does not offer STARTTLS. */
class RemoteLoginTest {

  @AutoClose
  private final ScriptedSmtp server =
      new ScriptedSmtp().to("EHLO", "250-ready\r\n250 AUTH PLAIN").to("AUTH", "235 ok");

  @ParameterizedTest
  @CsvSource({
    "smtp.example.com, auth, true",
    "smtp.example.com, starttls.enable, true",
    "smtp.example.com, ssl.enable, false",
    "mailserver, ssl.trust, *",
    "host.docker.internal, auth, true",
    "127.example.com, auth, true",
    "10.0.0.5, auth, true"
  })
  void sendsNoPasswordOverTheNetwork(String host, String property, String value) {
    var failure =
        catchThrowableOfType(EmailNotSent.class, () -> serverAt(host, property, value).connect());

    assertThat(server.lines()).noneMatch(line -> line.startsWith("AUTH"));
    assertThat(failure.report().stage()).isEqualTo(Stage.TLS);
    assertThat(failure.whatToCheck()).contains("starttls.required");
  }

  @ParameterizedTest
  @CsvSource({
    "smtp.example.com, starttls.required, false",
    "smtp.example.com, starttls.enable, no",
    "LOCALHOST, auth, true",
    "127.0.0.2, auth, true",
    "[::1], auth, true"
  })
  void logsInOnLoopbackOrIfTlsIsSwitchedOff(String host, String property, String value) {
    SmtpConnection connection = serverAt(host, property, value).connect();
    connection.disconnect();

    assertThat(connection.isLoggedIn()).isTrue();
  }

  @Test
  void sendsNoPasswordWithJakartaMailsOwnUsername() {
    var login = new SmtpLogin.Password(null, "secret");

    var failure =
        catchThrowableOfType(
            EmailNotSent.class,
            () -> serverAt("smtp.example.com", "user", "shop", login).connect());

    assertThat(server.lines()).noneMatch(line -> line.startsWith("AUTH"));
    assertThat(failure.report().stage()).isEqualTo(Stage.TLS);
  }

  private SmtpServer serverAt(String host, String property, String value) {
    return serverAt(host, property, value, new SmtpLogin.Password("shop", "secret"));
  }

  /** The properties are those for that host, but the connection stays on loopback. */
  private SmtpServer serverAt(String host, String property, String value, SmtpLogin login) {
    var mail = new JavaMailSenderImpl();
    mail.setHost(host);
    mail.getJavaMailProperties().put("mail.smtp." + property, value);
    Duration timeout = Duration.ofSeconds(60);
    var properties = new SessionProperties(mail, login, "toko.example", timeout, timeout);
    mail.setHost("localhost");
    return new SmtpServer(mail, login, properties, List.of(server.port()));
  }
}
