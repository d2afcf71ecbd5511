package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.adviceOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.failureOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.support.link.Forwarder;
import id.kabar.support.link.HostLink;
import id.kabar.testservers.ScriptedSmtp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.mail.javamail.JavaMailSenderImpl;

class SmtpSettingsTest {

  private static final Duration MINUTE = Duration.ofMinutes(1);
  private static final SmtpLogin LOGIN = new SmtpLogin.Password("shop", "secret");

  @RegisterExtension final GivenSmtp given = new GivenSmtp();
  @AutoClose final ScriptedSmtp server = new ScriptedSmtp();

  @Test
  void anEmptyKeyHeaderIsNoIdempotencySupport() {
    assertThat(given.provider(server.port(), "email.smtp.key-header=").supportsIdempotencyKeys())
        .isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "email.from=Toko <no-reply@toko.example>, toko.example",
    "email.from=laden@bücher.example, xn--bcher-kva.example",
    "spring.mail.properties.mail.smtp.localhost=mail.toko.example, mail.toko.example"
  })
  void greetsWithTheSendersDomainByDefault(String setting, String name) {
    given.provider(server.port(), setting).checkLogin();
    assertThat(server.lines()).startsWith("EHLO " + name);
  }

  @ParameterizedTest
  @CsvSource({
    "DSN, email.provider=smtp, MAIL FROM:<no-reply@toko.example> RET=HDRS",
    "DSN, spring.mail.properties.mail.smtp.dsn.ret=FULL, MAIL FROM:<no-reply@toko.example> RET=FULL",
    "DSN, spring.mail.properties.mail.smtps.dsn.ret=FULL, MAIL FROM:<no-reply@toko.example> RET=FULL",
    "PIPELINING, email.provider=smtp, MAIL FROM:<no-reply@toko.example>"
  })
  void requestsOnlyTheHeadersInABounceByDefault(String extension, String setting, String command) {
    server.to("EHLO", "250-ready\r\n250 " + extension);

    GivenSmtp.send(given.provider(server.port(), setting), "ani@example.com");

    assertThat(server.lines()).contains(command);
  }

  @ParameterizedTest
  @CsvSource({
    "EHLO, 550 Bad HELO - Host impersonating domain name, true",
    "EHLO, 550 You are not me, true",
    "EHLO, 421 4.7.0 Try again later (EHLO), true",
    "MAIL, 550 Access denied - Invalid HELO name, true",
    "EHLO, 421 Shutting down, false",
    "greeting, 554 No service, false",
    "RCPT, 550 5.1.1 <helo@ehlo.example> is unknown; helo=<toko.example>, false",
    "RCPT, 550 5.7.23 SPF failed for HELO and MAIL FROM, false"
  })
  void namesTheEhloSettingOnlyIfItsNameIsRejected(String command, String reply, boolean named) {
    server.to(command, reply).to("HELO", reply);

    String advice = adviceOf(given.provider(server.port()), "budi@example.com");

    assertThat(advice.contains("mail.smtp.localhost")).as(advice).isEqualTo(named);
  }

  @Test
  void adviceIsNoPartOfTheStoredRefusal() {
    server.to("EHLO", "550 Bad HELO").to("HELO", "550 Bad HELO");

    assertThat(failureOf(given.provider(server.port()), "budi@example.com").settings())
        .isEqualTo("spring.mail.host and spring.mail.port");
  }

  @Test
  void suggestsImplicitTlsOnlyIfAnOpenPortDoesNotGreet() {
    var provider = given.provider(server.port());
    server.to("EHLO", ScriptedSmtp.CLOSES);
    assertThat(adviceOf(provider, "budi@example.com")).doesNotContain("protocol");

    server.to(ScriptedSmtp.GREETING, ScriptedSmtp.CLOSES);
    assertThat(adviceOf(provider, "budi@example.com")).contains("spring.mail.protocol=smtps");

    server.close();
    assertThat(adviceOf(provider, "budi@example.com")).doesNotContain("protocol");
  }

  @ParameterizedTest
  @ValueSource(strings = {"spring.mail.protocol=smtp", "spring.mail.protocol=smtps"})
  void namesWhatTheHostLinkCannotReach(String protocol, @TempDir Path folder) throws IOException {
    int port = Ports.free();
    var provider = given.provider(port, protocol);
    HostLink.listen(port, folder.resolve("socket"));
    assertThat(failureOf(provider, "budi@example.com").text()).contains("host-link does not run");

    try (var _ = new Forwarder(folder.resolve("socket"), Ports.free())) {
      var report = failureOf(provider, "budi@example.com");
      assertThat(report.text()).contains("Connection refused", "the host's localhost");
      assertThat(report.stage()).isEqualTo(Stage.CONNECT);
      assertThat(adviceOf(provider, "budi@example.com")).doesNotContain("protocol");
    }
  }

  @Test
  void serverBehindTheHostLinkIsJudgedAsAnyOther(@TempDir Path folder) throws IOException {
    int port = Ports.free();
    var provider = given.provider(port);
    HostLink.listen(port, folder.resolve("socket"));
    try (var _ = new Forwarder(folder.resolve("socket"), server.port())) {
      server.to("DATA", ScriptedSmtp.CLOSES);
      assertThat(failureOf(provider, "budi@example.com").stage()).isEqualTo(Stage.DATA);

      server.to(ScriptedSmtp.GREETING, ScriptedSmtp.CLOSES);
      assertThat(adviceOf(provider, "budi@example.com")).contains("spring.mail.protocol=smtps");
    }
  }

  @ParameterizedTest
  @CsvSource({"email.provider=smtp, 60", "email.timeout=10s, 10", "email.smtp.timeout=20s, 20"})
  void hasItsOwnDefaultTimeout(String setting, int seconds) {
    assertThat(given.provider(server.port(), setting).maxCallTime())
        .contains(Duration.ofSeconds(seconds));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "mail.smtp.starttls.required=true",
        "mail.smtp.starttls.required=Yes",
        "mail.smtps.starttls.required=1",
        "smtp.starttls.require=on"
      })
  void sendsNothingWithoutRequiredTls(String property) {
    FailureReport report =
        failureOf(
            given.provider(server.port(), "spring.mail.properties." + property),
            "budi@example.com");

    assertThat(report.stage()).isEqualTo(Stage.TLS);
    assertThat(report.text()).contains("does not support STARTTLS");
    assertThat(server.lines()).noneMatch(line -> line.startsWith("MAIL"));
  }

  @ParameterizedTest
  @CsvSource({
    "spring.mail.properties.mail.smtp.starttls.required, ture",
    "spring.mail.properties.mail.smtp.starttls.mandatory, true",
    "spring.mail.properties.mail.smtp.ssl.enable, tls",
    "spring.mail.properties.mail.smtp.timeout, 10s",
    "spring.mail.protocol, ssl",
    "spring.mail.host, localhost:587",
    "email.smtp.key-header, false",
    "email.smtp.oauth2.client-secret, without-the-other-two",
    "email.smtp.max-connections, 0"
  })
  void rejectsAValueThatItDoesNotUnderstand(String name, String value) {
    assertThatThrownBy(() -> given.provider(server.port(), name + "=" + value))
        .rootCause()
        .hasMessageContaining(name);
  }

  @Test
  void aLoginAtARemoteServerUsesTheSubmissionPortAndVerifiesTheCertificate() {
    var mail = new JavaMailSenderImpl();
    mail.setHost("smtp.example.com");
    var properties = properties(mail);

    assertThat(SmtpServer.portsOf(mail, LOGIN, properties)).containsExactly(587, 25);
    assertThat(properties.forConnection(new ConnectionSocket()))
        .containsEntry("mail.smtp.starttls.enable", "true")
        .doesNotContainKeys("mail.smtp.ssl.trust", "mail.smtp.ssl.checkserveridentity");
    mail.setPort(465);
    assertThat(properties(mail).usesImplicitTls()).isTrue();
  }

  @Test
  void fallsBackToTheSecondPortAndKeepsIt() {
    try (var broken = new ScriptedSmtp().to(ScriptedSmtp.GREETING, ScriptedSmtp.CLOSES)) {
      var mail = new JavaMailSenderImpl();
      mail.setHost("localhost");
      var smtp =
          new SmtpServer(mail, LOGIN, properties(mail), List.of(broken.port(), server.port()));

      smtp.connect().disconnect();
      smtp.connect().disconnect();

      assertThat(broken.connections()).isOne();
      assertThat(server.connections()).isEqualTo(2);
    }
  }

  private static SessionProperties properties(JavaMailSenderImpl mail) {
    return new SessionProperties(mail, LOGIN, "toko.example", MINUTE, MINUTE);
  }
}
