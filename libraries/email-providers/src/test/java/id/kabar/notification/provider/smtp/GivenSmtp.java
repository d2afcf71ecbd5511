package id.kabar.notification.provider.smtp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.settings.EmailSettings;
import jakarta.mail.BodyPart;
import jakarta.mail.MessagingException;
import jakarta.mail.Multipart;
import jakarta.mail.internet.ContentType;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeUtility;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.mail.autoconfigure.MailSenderAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Creates SMTP providers from settings as the service does, and closes them after the test. */
public final class GivenSmtp implements AfterEachCallback {

  @EnableConfigurationProperties({SmtpSettings.class, EmailSettings.class})
  @Import({
    SslAutoConfiguration.class,
    MailSenderAutoConfiguration.class,
    ThreadPoolTaskScheduler.class,
    SmtpLogins.class,
    SmtpProvider.class
  })
  static class ProviderOnly {}

  private final List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();

  EmailProvider provider(int port, String... settings) {
    return context(port, settings).getBean(EmailProvider.class);
  }

  public AnnotationConfigApplicationContext context(int port, String... settings) {
    var context = new AnnotationConfigApplicationContext();
    contexts.add(context);
    TestPropertyValues.of(
            "spring.mail.host=localhost",
            "spring.mail.port=" + port,
            "email.from=Toko <no-reply@toko.example>")
        .and(settings)
        .applyTo(context);
    context.registerBean(Clock.class, Clock::systemUTC);
    context.register(ProviderOnly.class);
    context.refresh();
    return context;
  }

  static Email emailTo(String recipient) {
    return new Email(
        "Toko <no-reply@toko.example>", recipient, "Dibayar ✓", "Terima kasih", "<b>✓</b>");
  }

  static String send(EmailProvider provider, String recipient) {
    return provider.send(UUID.randomUUID(), emailTo(recipient));
  }

  static FailureReport failureOf(EmailProvider provider, String recipient) {
    return assertThatExceptionOfType(EmailNotSent.class)
        .isThrownBy(() -> send(provider, recipient))
        .actual()
        .report();
  }

  static String adviceOf(EmailProvider provider, String recipient) {
    return String.valueOf(
        assertThatExceptionOfType(EmailNotSent.class)
            .isThrownBy(() -> send(provider, recipient))
            .actual()
            .whatToCheck());
  }

  /** Parses a message whose first part is its text. */
  static List<Attachment> attachmentsOf(String message) throws MessagingException, IOException {
    var parsed = new MimeMessage(null, new ByteArrayInputStream(message.getBytes(UTF_8)));
    var parts = (Multipart) parsed.getContent();
    List<Attachment> files = new ArrayList<>();
    for (int i = 1; i < parts.getCount(); i++) {
      BodyPart part = parts.getBodyPart(i);
      var type = new ContentType(part.getContentType());
      assertThat(MimeUtility.decodeText(type.getParameter("name"))).isEqualTo(part.getFileName());
      files.add(
          new Attachment(
              part.getFileName(), type.getBaseType(), part.getInputStream().readAllBytes()));
    }
    return files;
  }

  /** Sends from eight threads, and fails if any email does. */
  static void sendAll(EmailProvider provider, List<String> recipients) {
    try (var threads = Executors.newFixedThreadPool(8, Thread.ofVirtual().factory())) {
      recipients.stream()
          .map(recipient -> CompletableFuture.runAsync(() -> send(provider, recipient), threads))
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Override
  public void afterEach(ExtensionContext test) {
    contexts.forEach(AnnotationConfigApplicationContext::close);
  }
}
