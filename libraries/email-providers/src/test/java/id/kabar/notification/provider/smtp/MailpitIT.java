package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.emailTo;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.GivenAttachments;
import id.kabar.notification.provider.GivenMessages;
import id.kabar.testservers.Mailpit;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The provider's MIME, as Mailpit's independent parser reads it. */
@Tag("slow")
class MailpitIT {

  @RegisterExtension final GivenSmtp given = new GivenSmtp();

  @Test
  void attachmentsArriveIntact(@TempDir Path folder) throws Exception {
    List<Attachment> files = new ArrayList<>(GivenAttachments.DIFFICULT);
    files.add(GivenAttachments.random("large.pdf", "application/pdf", 5 * 1024 * 1024));
    try (var mailpit = new Mailpit(folder)) {
      given
          .provider(mailpit.smtpPort(), "spring.mail.host=127.0.0.1")
          .send(UUID.randomUUID(), emailTo("budi@example.com").withAttachments(files));

      JsonNode message = mailpit.api().get("/api/v1/message/latest");
      assertThat(message.path("Text").asString()).isEqualTo("Terima kasih");
      assertThat(message.path("HTML").asString()).isEqualTo("<b>✓</b>");
      List<Attachment> received = new ArrayList<>();
      for (JsonNode part : message.path("Attachments")) {
        received.add(
            new Attachment(
                part.path("FileName").asString(),
                part.path("ContentType").asString(),
                mailpit.content(message, part)));
      }
      GivenAttachments.assertSame(received, files);
    }
  }

  @Test
  void messagesOfAShopArriveAsWritten(@TempDir Path folder) throws Exception {
    try (var mailpit = new Mailpit(folder)) {
      EmailProvider provider = given.provider(mailpit.smtpPort(), "spring.mail.host=127.0.0.1");

      JsonNode japanese = deliver(GivenMessages.JAPANESE, provider, mailpit);
      assertThat(japanese.at("/From/Name").asString()).isEqualTo(GivenMessages.SENDER);
      assertThat(japanese.at("/ReplyTo/0/Name").asString()).isEqualTo(GivenMessages.REPLY_NAME);
      JsonNode headers = mailpit.api().get("/api/v1/message/latest/headers");
      GivenMessages.HEADERS.forEach(
          (name, value) -> assertThat(headers.path(name).path(0).asString()).isEqualTo(value));

      deliver(GivenMessages.LARGE, provider, mailpit);
      deliver(GivenMessages.withBodies("a\n.\n..\r\n.\r\nb", ".\n<p>"), provider, mailpit);

      JsonNode withLogo = deliver(GivenMessages.WITH_LOGO, provider, mailpit);
      assertThat(withLogo.path("Inline").findValuesAsString("ContentID"))
          .containsExactly(GivenMessages.LOGO.contentId());
      assertThat(mailpit.content(withLogo, withLogo.at("/Inline/0")))
          .isEqualTo(GivenMessages.LOGO.content());
      assertThat(withLogo.path("Attachments").findValuesAsString("FileName"))
          .containsExactly("invoice.pdf");
    }
  }

  /** Checks the subject and both bodies, whose line ends SMTP may change. */
  private static JsonNode deliver(Email email, EmailProvider provider, Mailpit mailpit) {
    provider.send(UUID.randomUUID(), email);
    JsonNode message = mailpit.api().get("/api/v1/message/latest");
    assertThat(message.path("Subject").asString()).isEqualTo(email.subject());
    assertThat(message.path("Text").asString()).isEqualToNormalizingNewlines(email.text());
    assertThat(message.path("HTML").asString()).isEqualToNormalizingNewlines(email.html());
    return message;
  }
}
