package id.kabar.emailstub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.InstantSource;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;

/** Emails that come over SMTP are in the same inbox, and meet the same faults. */
class SmtpEndpointTest {

  @Test
  void anEmailIsInTheInboxUnderTheKeyInItsMessageIdAndEachTimeItComes() throws Exception {
    int port = free();
    try (Caller caller =
        Caller.ofNewStub(InstantSource.system(), "--smtp-port", Integer.toString(port))) {
      send(port);
      send(port);

      var inbox = caller.inbox("?key=event-1");
      assertThat(inbox.get("accepted").asInt()).isEqualTo(2);
      var message = inbox.get("messages").get(0);
      assertThat(message.get("to").asText()).isEqualTo("sari@example.com");
      assertThat(message.get("subject").asText()).isEqualTo("Lunas ✓");
      assertThat(message.get("text").asText()).startsWith("Terima kasih");

      caller.givenFault("{'mode': 'status', 'status': 503}");
      assertThatThrownBy(() -> send(port)).hasMessageContaining("451");
      caller.givenFault("{'mode': 'status', 'status': 422}");
      assertThatThrownBy(() -> send(port)).hasMessageContaining("554");
      caller.givenFault("{'mode': 'reset', 'afterAccepting': true}");
      assertThatThrownBy(() -> send(port)).hasMessageNotContaining("421");
      assertThat(caller.inbox("?key=event-1").get("accepted").asInt()).isEqualTo(3);
    }
  }

  @Test
  void listsAttachmentsAndDoesNotTakeThemForTheText() throws Exception {
    int port = free();
    String content = "a\nb".repeat(LargeEmails.SMALL_BYTES);
    MimeBodyPart file = new MimeBodyPart();
    file.setText(content);
    file.setFileName("請求書.txt");
    file.setHeader("Content-Transfer-Encoding", "base64");
    try (Caller caller =
        Caller.ofNewStub(InstantSource.system(), "--smtp-port", Integer.toString(port))) {
      send(port, file);

      var message = caller.inbox().at("/messages/0");
      assertThat(message.get("text").asText()).isEqualTo("Terima kasih");
      assertThat(message.at("/attachments/0/name").asText()).isEqualTo("請求書.txt");
      assertThat(message.at("/attachments/0/contentType").asText())
          .isEqualTo("text/plain; charset=us-ascii");
      String path = "/__admin/inbox/attachments/" + message.at("/attachments/0/sha256").asText();
      assertThat(caller.call("GET", path, "").body()).isEqualTo(content);
    }
  }

  @Test
  void listsAnInlineImageWithItsContentId() throws Exception {
    int port = free();
    MimeBodyPart logo = new MimeBodyPart();
    logo.setText("image");
    logo.setDisposition("inline");
    logo.setContentID("<logo@toko.example>");
    try (Caller caller =
        Caller.ofNewStub(InstantSource.system(), "--smtp-port", Integer.toString(port))) {
      send(port, logo);

      var message = caller.inbox().at("/messages/0");
      assertThat(message.get("text").asText()).isEqualTo("Terima kasih");
      assertThat(message.at("/attachments/0/contentId").asText()).isEqualTo("logo@toko.example");
    }
  }

  @Test
  void countsAnyMessageByItsEventIdAndEnvelopeRecipient() throws Exception {
    int port = free();
    List<String> types =
        List.of(
            "application/pkcs7-mime",
            "multipart/mixed; boundary=absent",
            "text/plain; charset=unknown");
    try (Caller caller =
        Caller.ofNewStub(InstantSource.system(), "--smtp-port", Integer.toString(port))) {
      for (int i = 0; i < types.size(); i++) {
        String email =
            "To: budi@example.com\nMessage-ID: <shared@shop.example>\nX-Kabar-Event-Id: event-%s\nContent-Type: %s\n\na\n"
                .formatted(i, types.get(i));

        transmit(port, new MimeMessage(session(), new ByteArrayInputStream(email.getBytes(UTF_8))));

        var inbox = caller.inbox("?key=event-" + i);
        assertThat(inbox.get("messages")).hasSize(1);
        assertThat(inbox.at("/messages/0/to").asText()).isEqualTo("sari@example.com");
      }
    }
  }

  private static Session session() {
    Properties properties = new Properties();
    properties.setProperty("mail.smtp.starttls.required", "true");
    properties.setProperty("mail.smtp.ssl.trust", "localhost");
    properties.setProperty("mail.smtp.auth", "true");
    return Session.getInstance(properties);
  }

  private static void send(int port, MimeBodyPart... files) throws MessagingException {
    MimeMessage message =
        new MimeMessage(session()) {
          @Override
          protected void updateMessageID() throws MessagingException {
            setHeader("Message-ID", "<event-1@kabar.example>");
          }
        };
    message.setFrom("toko@kabar.example");
    message.setSubject("Lunas ✓", "UTF-8");
    message.setText("Terima kasih", "UTF-8");
    if (files.length > 0) {
      MimeBodyPart text = new MimeBodyPart();
      text.setText("Terima kasih");
      MimeMultipart parts = new MimeMultipart(files);
      parts.addBodyPart(text);
      message.setContent(parts);
      message.removeHeader("Content-Type");
    }
    message.saveChanges();
    transmit(port, message);
  }

  private static void transmit(int port, MimeMessage message) throws MessagingException {
    try (Transport transport = session().getTransport("smtp")) {
      transport.connect("localhost", port, "anybody", "anything");
      transport.sendMessage(message, InternetAddress.parse("sari@example.com"));
    }
  }

  /**
   * Leaves the port in TIME_WAIT: a server can still bind it, but the kernel does not assign it to
   * the stub's HTTP server or to another test's.
   */
  private static int free() throws IOException {
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Socket client = new Socket(server.getInetAddress(), server.getLocalPort())) {
      server.accept().close();
      return client.getPort();
    }
  }
}
