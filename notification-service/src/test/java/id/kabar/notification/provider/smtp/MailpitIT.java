package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.emailTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.GivenAttachments;
import id.kabar.serviceclient.ServiceClient;
import id.kabar.testservers.ExternalProgram;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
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
    URI url = URI.create("http://127.0.0.1:" + Ports.free());
    int smtp = Ports.free();
    Process process =
        new ProcessBuilder(
                ExternalProgram.require("mailpit").toString(),
                "--listen=" + url.getAuthority(),
                "--smtp=127.0.0.1:" + smtp,
                "--database=" + folder.resolve("mailpit.db"),
                "--disable-version-check",
                "--smtp-disable-rdns")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("mailpit.log").toFile())
            .start();
    try {
      ServiceClient mailpit = ServiceClient.of(url);
      await().atMost(Duration.ofMinutes(2)).until(() -> mailpit.isHealthy("/readyz"));

      given
          .provider(smtp, "spring.mail.host=127.0.0.1")
          .send(UUID.randomUUID(), emailTo("budi@example.com").withAttachments(files));

      JsonNode message = mailpit.get("/api/v1/message/latest");
      assertThat(message.path("Text").asString()).isEqualTo("Terima kasih");
      assertThat(message.path("HTML").asString()).isEqualTo("<b>✓</b>");
      List<Attachment> received = new ArrayList<>();
      for (JsonNode part : message.path("Attachments")) {
        String path =
            "/api/v1/message/%s/part/%s"
                .formatted(message.path("ID").asString(), part.path("PartID").asString());
        try (InputStream content = url.resolve(path).toURL().openStream()) {
          received.add(
              new Attachment(
                  part.path("FileName").asString(),
                  part.path("ContentType").asString(),
                  content.readAllBytes()));
        }
      }
      GivenAttachments.assertSame(received, files);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }
}
