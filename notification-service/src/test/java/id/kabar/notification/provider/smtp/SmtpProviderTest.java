package id.kabar.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailNotSent.Failure;
import id.kabar.notification.provider.EmailNotSent.Failure.Kind;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.http.HttpProviderTest;
import id.kabar.notification.settings.GivenSettings;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.mail.javamail.JavaMailSenderImpl;

/** An SMTP server with TLS and log-in, and one for each way in which a dialogue can end. */
class SmtpProviderTest {

  private static final Email EMAIL =
      new Email(
          "Toko <toko@kabar.example>", "budi@example.com", "Dibayar ✓", "Terima kasih", "<b>✓</b>");

  private final UUID key = UUID.randomUUID();

  @Test
  void emailsGoThroughOneConnectionWithTlsAndLogIn() throws Exception {
    GreenMail server = new GreenMail(new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTPS));
    server.start();
    try {
      server.setUser("shop", "secret");
      JavaMailSenderImpl sender = sender(server.getSmtps().getPort());
      sender.setProtocol("smtps");
      sender.setUsername("shop");
      sender.setPassword("secret");
      sender.getJavaMailProperties().setProperty("mail.smtps.ssl.trust", "*");
      sender.getJavaMailProperties().setProperty("mail.smtps.ssl.checkserveridentity", "false");
      sender.getJavaMailProperties().setProperty("mail.smtps.auth", "true");
      EmailProvider provider = provider(sender, "smtp.key-header", "Resend-Idempotency-Key");

      String id = provider.send(key, EMAIL);
      provider.send(UUID.randomUUID(), EMAIL);

      MimeMessage message = server.getReceivedMessages()[0];
      assertThat(id).isEqualTo("<" + key + "@kabar.example>").isEqualTo(message.getMessageID());
      assertThat(message.getHeader("Resend-Idempotency-Key")).containsExactly(key.toString());
      assertThat(message.getSubject()).isEqualTo("Dibayar ✓");
      assertThat(message.getFrom()[0]).hasToString("Toko <toko@kabar.example>");
      var parts = (MimeMultipart) message.getContent();
      assertThat(parts.getBodyPart(0).getContent()).isEqualTo("Terima kasih");
      assertThat(parts.getBodyPart(1).getContent()).isEqualTo("<b>✓</b>");
      assertThat(server.getReceivedMessages()).hasSize(2);
    } finally {
      server.stop();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "MAIL, 550 unverified, CREDENTIALS_REFUSED, false",
    "MAIL, 530 log in first, CREDENTIALS_REFUSED, false",
    "MAIL, 421 busy, UNAVAILABLE, false",
    "MAIL, closes, UNAVAILABLE, false",
    "RCPT, 550 unknown, REJECTED, false",
    "RCPT, 450 later, DEFERRED, false",
    "RCPT, is silent, UNAVAILABLE, false",
    "DATA, 451 later, DEFERRED, false",
    "DATA, closes, UNAVAILABLE, false",
    "., 554 spam, REJECTED, false",
    "., 452 full, DEFERRED, false",
    "., 421 closing, UNAVAILABLE, false",
    "., closes, UNAVAILABLE, true",
    "., is silent, UNAVAILABLE, true"
  })
  void aReplyDecidesAndALostOneMattersOnlyAfterTheLastByte(
      String command, String reply, Kind kind, boolean unknown) throws Exception {
    try (ScriptedSmtp server = new ScriptedSmtp().to(command, reply)) {
      EmailProvider provider = provider(sender(server.port()), "deadline", "700ms");

      Failure failure = failureOf(provider);

      assertThat(failure.kind()).isEqualTo(kind);
      assertThat(failure.outcomeUnknown()).isEqualTo(unknown);
      assertThat(failure.why()).doesNotContain("budi");
    }
  }

  @Test
  void aConnectionServesManyEmailsAndIsReplacedWhenItHasGone() throws Exception {
    try (ScriptedSmtp server = new ScriptedSmtp()) {
      EmailProvider provider = provider(sender(server.port()));
      provider.send(key, EMAIL);
      provider.send(key, EMAIL);
      assertThat(server.connections()).isEqualTo(1);

      server.to("NOOP", ScriptedSmtp.CLOSES);
      provider.send(key, EMAIL);

      assertThat(server.connections()).isEqualTo(2);
      assertThat(server.received()).isEqualTo(3);
    }
  }

  /** Each reply may take its time, all of them together may not. */
  @Test
  void aSlowDialogueEndsAtTheDeadline() throws Exception {
    try (ScriptedSmtp server = new ScriptedSmtp().to("EHLO", ScriptedSmtp.IS_SILENT)) {
      JavaMailSenderImpl sender = sender(server.port());
      sender.getJavaMailProperties().setProperty("mail.smtp.timeout", "0"); // for ever
      EmailProvider provider = provider(sender, "deadline", "700ms");
      long begun = System.nanoTime();

      assertThat(failureOf(provider).outcomeUnknown()).isFalse();

      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(10));
    }
  }

  @Test
  void whatWasNeverConnectedWasNeverAccepted() throws Exception {
    int port;
    try (ScriptedSmtp server = new ScriptedSmtp()) {
      port = server.port();
    }
    Failure failure = failureOf(provider(sender(port)));
    assertThat(failure.kind()).isEqualTo(Kind.UNAVAILABLE);
    assertThat(failure.outcomeUnknown()).isFalse();
  }

  private Failure failureOf(EmailProvider provider) {
    return catchThrowableOfType(
            EmailNotSent.class,
            () -> HttpProviderTest.onVirtualThread(() -> provider.send(key, EMAIL)))
        .failure();
  }

  private static JavaMailSenderImpl sender(int port) {
    JavaMailSenderImpl sender = new JavaMailSenderImpl();
    sender.setProtocol("smtp");
    sender.setHost("127.0.0.1");
    sender.setPort(port);
    return sender;
  }

  private static EmailProvider provider(JavaMailSenderImpl sender, String... settings) {
    var beans = new DefaultListableBeanFactory();
    beans.registerSingleton("sender", sender);
    return new SmtpProvider(
        beans.getBeanProvider(JavaMailSenderImpl.class),
        GivenSettings.email(settings),
        Clock.systemUTC());
  }
}
