package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.emailTo;
import static org.assertj.core.api.Assertions.assertThat;

import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.GivenAttachments;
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
}
