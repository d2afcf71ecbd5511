package id.kabar.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.springframework.transaction.TransactionDefinition.PROPAGATION_NESTED;

import id.kabar.localstack.servers.Ports;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeBodyPart;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.io.ByteArrayResource;
import org.springframework.mail.MailSendException;
import org.springframework.mail.SimpleMailMessage;
import org.springframework.mail.javamail.JavaMailSenderImpl;
import org.springframework.mail.javamail.MimeMailMessage;
import org.springframework.mail.javamail.MimeMessageHelper;
import org.subethamail.smtp.server.SMTPServer;
import org.subethamail.wiser.Wiser;
import org.subethamail.wiser.WiserMessage;
import tools.jackson.databind.JsonNode;

/** What the rows contain, and what goes to the fallback mail server instead. */
@Tag("slow")
class EmailsIT {

  private static final String ANI = "ani@example.com";
  private static final int LIMIT = 7 * 1024 * 1024;

  private static Wiser mailServer;
  private static Shop shop;
  private static final AtomicReference<EmailLabeler> labeler = new AtomicReference<>();

  @BeforeAll
  static void start() {
    int port = Ports.free();
    InetAddress loopback = InetAddress.getLoopbackAddress();
    mailServer = Wiser.create(SMTPServer.port(port).bindAddress(loopback));
    mailServer.start();
    EmailLabeler current = email -> labeler.get().label(email);
    var alerts = new JavaMailSenderImpl();
    alerts.setHost(loopback.getHostAddress());
    alerts.setPort(port);
    shop =
        new Shop(
            beans -> {
              beans.registerBean(EmailLabeler.class, () -> current);
              var definition = new RootBeanDefinition(JavaMailSenderImpl.class, () -> alerts);
              definition.setDefaultCandidate(false);
              beans.registerBeanDefinition("alerts", definition);
            },
            "kabar.mail.exempt-senders=alerts",
            "spring.mail.host=" + loopback.getHostAddress(),
            "spring.mail.port=" + port);
  }

  @AfterAll
  static void stop() {
    shop.close();
    mailServer.stop();
  }

  @BeforeEach
  void reset() {
    shop.reset();
    mailServer.getMessages().clear();
    labeler.set(email -> null);
  }

  @Test
  void rowHasTheBytesThatSpringSendsOverSmtp() throws Exception {
    MimeMessage email = shop.sender().createMimeMessage();
    var helper = new MimeMessageHelper(email, true);
    helper.setFrom("shop@example.com", "Café");
    helper.setTo(ANI);
    helper.setBcc("archive@example.com");
    helper.setText("Merci, à bientôt", "<p>Merci</p>");
    helper.addAttachment("invoice.pdf", new ByteArrayResource(new byte[] {0, -1}));
    var direct = new JavaMailSenderImpl();
    direct.setHost(shop.sender().getHost());
    direct.setPort(shop.sender().getPort());
    direct.send(email);
    email.setHeader("x-kabar-kind", "receipt");

    shop.sender().send(email);

    assertThat(shop.rows())
        .hasSize(2)
        .allSatisfy(row -> assertThat(mime(row)).isEqualTo(received()));
  }

  @Test
  void rowKeepsTheLineEndsOfABinaryPartSoThatKabarCanRejectIt() throws Exception {
    MimeMessage built = withBinaryPart(email());
    var bytes = new ByteArrayInputStream(OutgoingEmail.of(built).toBytes());

    shop.sender().send(built, shop.sender().createMimeMessage(bytes));

    assertThat(shop.rows())
        .hasSize(2)
        .allSatisfy(row -> assertThat(mime(row)).contains("Encoding: binary", "a\nb\rc"));
  }

  @Test
  void fallbackWarnsOfABinaryPart() throws Exception {
    shop.sender().send(withBinaryPart(email("X-Large: " + "x\r\n ".repeat(70_000) + "x")));

    assertThat(mailServer.getMessages()).hasSize(1);
    assertThat(shop.log()).contains("can damage a part in the transfer encoding binary");
  }

  @Test
  void exemptSenderReportsAnErrorDespiteTheRollback() {
    var alerts = shop.context.getBean("alerts", JavaMailSenderImpl.class);

    shop.rollBack(
        () -> {
          shop.send(ANI);
          alerts.send(Shop.receipt("admin@example.com"));
        });

    assertThat(mailServer.getMessages().stream().map(WiserMessage::getEnvelopeReceiver))
        .containsExactly("admin@example.com");
  }

  @Test
  void writesOneRowPerDistinctRecipient() throws Exception {
    shop.sender()
        .send(
            email(
                "Cc: \"W, Ani\" <ANI@example.com>, Staff: a@example.com, b@example.com;",
                "Bcc: c@example.com",
                "Bcc: undisclosed:;"));

    assertThat(shop.fields("to"))
        .containsExactly(ANI, "a@example.com", "b@example.com", "c@example.com");
    assertThat(shop.fields("key")).doesNotHaveDuplicates();
  }

  /** The expected hash is that of the PHP transport. */
  @Test
  void repeatsAKeyOnlyIfTheEmailHasOne() throws Exception {
    MimeMessage keyed = email("X-Kabar-Key: receipt-1042");
    MimeMessage plain = email("X-Kabar-Key:  ");

    shop.sender().send(keyed, keyed, plain, plain);

    assertThat(shop.fields("key").subList(0, 2)).containsOnly("receipt-1042-c9a8c4e37e5be9ab");
    assertThat(shop.fields("key").subList(2, 4))
        .doesNotHaveDuplicates()
        .allMatch(key -> key.matches("[0-9a-f]{32}-[0-9a-f]{16}"));
  }

  @Test
  void headersBecomeFieldsInAscii() throws Exception {
    shop.sender()
        .send(
            email(
                "X-Kabar-Reference: =?UTF-8?Q?caf=C3=A9?=\r\n \"1\\2\"",
                "X-Kabar-Customer: budi@example.com",
                "X-Kabar-Brand: tea",
                "X-Kabar-Secret: 1"));

    assertThat(shop.fields("reference")).containsExactly("café \"1\\2\"");
    assertThat(shop.jdbc().queryForObject("select payload from kabar_outbox", String.class))
        .isASCII()
        .contains("\"customerEmail\":\"budi@example.com\"", "\"brand\":\"tea\"", "\"secret\":true")
        .doesNotContain("\"kind\"");
  }

  @ParameterizedTest
  @CsvSource({
    "X-Kabar-Kind:, receipt, 1042, label-, true",
    "X-Kabar-Kind: own, own, 1042, label-, true",
    "X-Kabar-Reference: 7, receipt, 7, label-, true",
    "X-Kabar-Secret: No, receipt, 1042, label-, ''",
    "X-Kabar-Key: own, '', '', own-, true"
  })
  void headersWinOverTheLabeler(
      String header, String kind, String reference, String key, String secret) throws Exception {
    labeler.set(
        email -> EmailLabels.ofKind("receipt").withReference("1042").withKey("label").asSecret());

    shop.sender().send(email(header));

    assertThat(Stream.of("kind", "reference", "secret").map(name -> shop.fields(name).get(0)))
        .containsExactly(kind, reference, secret);
    assertThat(shop.fields("key").get(0)).startsWith(key);
  }

  @Test
  void warnsOnceIfAKeyHeaderDiscardsTheLabels() throws Exception {
    labeler.set(email -> EmailLabels.ofKind("invoice").withReference("1042"));

    shop.sender()
        .send(email(), email("X-Kabar-Key: 1", "X-Kabar-Kind: own", "X-Kabar-Reference: 7"));
    assertThat(shop.log()).doesNotContain("Kabar ignores");

    shop.sender().send(email("X-Kabar-Key: 2"), email("X-Kabar-Key: 3"));
    assertThat(shop.log()).containsOnlyOnce("Kabar ignores the EmailLabeler's kind (invoice)");
  }

  @Test
  void readmesHeadersRepeatAKeyOnlyForTheSameEvent() throws Exception {
    for (long post : List.of(7L, 7L, 8L)) {
      new ReadmeExamples(shop.jdbc(), shop.sender()).announce(email(), post);
    }

    assertThat(shop.fields("reference")).containsExactly("post-7", "post-7", "post-8");
    List<String> keys = shop.fields("key");
    assertThat(keys.get(0)).isEqualTo(keys.get(1)).isNotEqualTo(keys.get(2));
  }

  @Test
  void readmesLabelerGivesAReferenceButNoKey() {
    labeler.set(new ReadmeExamples(shop.jdbc(), shop.sender()).emailLabeler());

    shop.commit(() -> shop.send(ANI));
    shop.commit(() -> shop.send(ANI));

    assertThat(shop.fields("key")).hasSize(2).doesNotHaveDuplicates();
    assertThat(shop.context.getBean(EmailStatuses.class).of(" 1042")).hasSize(2);
    assertThat(shop.context.getBean(EmailStatuses.class).of("1043")).isEmpty();
  }

  @Test
  void directModeSendsAfterTheCommitWithoutSaltTableOrHeaders() throws Exception {
    MimeMessage email = email("X-Kabar-Kind: receipt");
    try (var direct =
        new Shop(
            "kabar.mail.direct=true",
            "kabar.mail.salt=",
            "kabar.mail.initialize-schema=never",
            "spring.mail.test-connection=true",
            "spring.mail.host=" + shop.sender().getHost(),
            "spring.mail.port=" + shop.sender().getPort())) {
      Runnable send = () -> direct.sender().send(email);

      direct.rollBack(send);
      direct.commit(
          () -> {
            send.run();
            direct.context.publishEvent(send);
            assertThat(mailServer.getMessages()).isEmpty();
          });
      send.run();

      assertThat(mailServer.getMessages()).hasSize(3);
      assertThat(received()).contains("Your order 1042").doesNotContain("X-Kabar");
    }
  }

  @Test
  void headersApplyIfTheLabelerThrows() throws Exception {
    labeler.set(
        email -> {
          throw new IOException("broken");
        });

    shop.sender().send(email("X-Kabar-Kind: own"));

    assertThat(shop.fields("kind")).containsExactly("own");
    assertThat(shop.log()).contains("[WARN] The EmailLabeler failed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "budi smith@example.com", "<budi@", "a@example.com\r\nX-Added: b"})
  void invalidAddressGetsARowAndDoesNotThrow(String invalid) {
    SimpleMailMessage email = Shop.receipt(ANI, invalid);
    email.setReplyTo(invalid);

    shop.commit(() -> shop.sender().send(email));

    assertThat(shop.fields("to")).containsExactly(ANI, invalid);
    assertThat(mime(shop.rows().get(0))).doesNotContain("\nX-Added");
  }

  @Test
  void malformedHeaderDoesNotYieldAnotherAddress() throws Exception {
    shop.sender().send(email("Cc: budi smith@example.com"));

    assertThat(shop.fields("to")).containsExactly(ANI, "budi smith@example.com");
  }

  @Test
  void reportsOnlyTheFailedEmailOfABatch() {
    assertThatThrownBy(() -> shop.sender().send(Shop.receipt(), Shop.receipt(ANI)))
        .isInstanceOfSatisfying(
            MailSendException.class,
            failure -> assertThat(failure.getFailedMessages()).containsOnlyKeys(Shop.receipt()));

    assertThat(shop.fields("to")).containsExactly(ANI);
  }

  @Test
  void fallbackSendsALargeEmailOnlyAfterACommit() throws Exception {
    MimeMessage large = ofSize(LIMIT + 1);
    Runnable send = () -> shop.sender().send(large);

    shop.rollBack(send);
    shop.commit(
        () -> {
          send.run();
          Shop.rollBack(shop.transaction(PROPAGATION_NESTED), send);
          assertThat(mailServer.getMessages()).isEmpty();
        });

    assertThat(mailServer.getMessages().stream().map(WiserMessage::getEnvelopeReceiver))
        .containsExactly(ANI);
    assertThat(received().substring(0, 500)).doesNotContain("X-Kabar");
    assertThat(shop.fields("to")).isEmpty();
  }

  @Test
  void largestEmailGetsARow() throws Exception {
    shop.sender().send(ofSize(LIMIT));

    assertThat(mime(shop.rows().get(0)).length()).isEqualTo(LIMIT);
  }

  @Test
  void failureOfTheFallbackIsLoggedAfterACommitAndOtherwiseThrown() throws Exception {
    MimeMessage large = ofSize(LIMIT + 1);
    Runnable send = () -> shop.sender().send(large);
    shop.sender().setProtocol("none");
    try {
      shop.commit(send);
      assertThat(shop.log()).contains("[ERROR] Failed to send an email after its transaction");
      assertThatThrownBy(send::run).isInstanceOf(MailSendException.class);
    } finally {
      shop.sender().setProtocol("smtp");
    }
  }

  private static MimeMessage withBinaryPart(MimeMessage email) throws MessagingException {
    var file = new MimeBodyPart();
    file.setContent("a\nb\rc".getBytes(UTF_8), "application/pdf");
    file.setHeader("Content-Transfer-Encoding", "binary");
    email.setContent(new MimeMultipart(file));
    return email;
  }

  private static MimeMessage ofSize(int bytes) throws Exception {
    MimeMessage email = email("X-Kabar-Kind: large");
    email.setText("");
    int body = bytes - OutgoingEmail.of(email).toBytes().length - 2;
    email.setText(("x".repeat(98) + "\r\n").repeat(body / 100) + "x".repeat(body % 100) + "\r\n");
    return email;
  }

  private static MimeMessage email(String... headers) throws MessagingException {
    MimeMessage email = shop.sender().createMimeMessage();
    Shop.receipt(ANI).copyTo(new MimeMailMessage(email));
    for (String header : headers) {
      email.addHeaderLine(header);
    }
    return email;
  }

  private static String mime(JsonNode row) {
    return new String(Base64.getDecoder().decode(row.at("/message/mime").asString()), UTF_8);
  }

  /** The first email at the mail server, without the server's Received header. */
  private static String received() {
    String email = new String(mailServer.getMessages().get(0).getData(), UTF_8);
    return email.substring(email.indexOf("Date: "));
  }
}
