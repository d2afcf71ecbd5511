package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.failureOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.testservers.DovecotSasl;
import id.kabar.testservers.OidcIssuer;
import id.kabar.testservers.Postfix;
import id.kabar.testservers.ScriptedSmtp;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Postfix accepts only XOAUTH2, and Dovecot checks each token at a real issuer. */
@Tag("slow")
class XOAuth2IT {

  private static final String BUDI = "budi@example.com";

  @AutoClose private static OidcIssuer issuer;
  @AutoClose private static DovecotSasl dovecot;
  @AutoClose private static Postfix postfix;

  @RegisterExtension final GivenSmtp given = new GivenSmtp();

  @BeforeAll
  static void start(@TempDir Path folder) throws IOException {
    issuer = OidcIssuer.start(folder, Duration.ofMinutes(10));
    dovecot = DovecotSasl.start(issuer);
    postfix =
        Postfix.start(
            List.of(BUDI),
            "smtpd_sasl_type = dovecot",
            "smtpd_sasl_path = inet:127.0.0.1:" + dovecot.port(),
            "smtpd_sender_restrictions =");
  }

  @Test
  void logsInAsTheSenderWithOneTokenForAllConnections() throws IOException {
    EmailProvider provider = provider("spring.mail.password=left-over");
    long before = issuer.tokenRequests();

    assertThat(provider.checkLogin().orElseThrow()).contains("with TLS and logged in");
    send(provider, BUDI);

    await().atMost(Duration.ofMinutes(1)).until(() -> postfix.emailsOf(BUDI).size() == 1);
    assertThat(postfix.log()).contains("sasl_method=XOAUTH2, sasl_username=" + OidcIssuer.MAILBOX);
    assertThat(issuer.tokenRequests()).isEqualTo(before + 1);
  }

  @Test
  void tokenForAnotherMailboxConcernsTheAccount() {
    FailureReport report = failureOf(provider("spring.mail.username=other@toko.example"), BUDI);

    assertThat(report.describe()).contains("535 5.7.8", "login");
    assertThat(report.settings()).contains("email.smtp.oauth2");
    assertThat(FailureClassifier.classify(report)).isEqualTo(FailureKind.ACCOUNT);
  }

  @Test
  void wrongClientSecretConcernsTheAccount() {
    FailureReport report = failureOf(provider("email.smtp.oauth2.client-secret=mistyped"), BUDI);

    assertThat(report.describe()).contains("invalid_client").doesNotContain("mistyped");
    assertThat(FailureClassifier.classify(report)).isEqualTo(FailureKind.ACCOUNT);
  }

  @Test
  void unreachableIssuerIsAnOutage() {
    EmailProvider provider =
        provider("email.smtp.oauth2.token-uri=http://127.0.0.1:" + Ports.free() + "/token");

    FailureReport report = failureOf(provider, BUDI);

    assertThat(report.stage()).isEqualTo(Stage.LOGIN);
    assertThat(report.describe()).contains("No OAuth 2.0 token");
    assertThat(report.settings()).contains("email.smtp.oauth2");
    assertThat(FailureClassifier.classify(report)).isEqualTo(FailureKind.UNAVAILABLE);
  }

  @Test
  void sendsNoTokenWithoutTls() {
    try (var server = new ScriptedSmtp().to("EHLO", "250-hello\r\n250 AUTH XOAUTH2")) {
      FailureReport report = failureOf(provider("spring.mail.port=" + server.port()), BUDI);

      assertThat(report.stage()).isEqualTo(Stage.TLS);
      assertThat(server.lines()).noneMatch(line -> line.startsWith("AUTH"));
    }
  }

  /** Google's servers report a rejected token in this way. */
  @Test
  void acknowledgesAnErrorChallengeToGetTheRejection() {
    try (var server =
        new ScriptedSmtp()
            .to("EHLO", "250-hello\r\n250 AUTH LOGIN XOAUTH2")
            .to("AUTH", "334 eyJzdGF0dXMiOiI0MDEifQ==")
            .to("", "535 5.7.8 Not accepted")) {
      EmailProvider provider =
          provider(
              "spring.mail.port=" + server.port(),
              "spring.mail.properties.mail.smtp.starttls.required=false");

      assertThat(failureOf(provider, BUDI).describe()).contains("535 5.7.8 Not accepted");
    }
  }

  private EmailProvider provider(String... settings) {
    var oauth2 =
        Stream.of(
            "email.from=Toko <" + OidcIssuer.MAILBOX + ">",
            "email.smtp.oauth2.token-uri=" + issuer.tokenUri(),
            "email.smtp.oauth2.client-id=" + OidcIssuer.CLIENT_ID,
            "email.smtp.oauth2.client-secret=" + OidcIssuer.CLIENT_SECRET,
            "spring.mail.ssl.bundle=mail",
            "spring.ssl.bundle.pem.mail.truststore.certificate=file:" + postfix.certificate());
    return given.provider(
        postfix.port(), Stream.concat(oauth2, Stream.of(settings)).toArray(String[]::new));
  }
}
