package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.emailTo;
import static id.kabar.notification.provider.smtp.GivenSmtp.failureOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import id.kabar.notification.provider.Attachment;
import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.GivenAttachments;
import id.kabar.notification.provider.GivenMessages;
import id.kabar.notification.provider.Handover;
import id.kabar.notification.provider.HandoverDenied;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.Stage;
import id.kabar.testservers.ScriptedSmtp;
import jakarta.mail.internet.MimeMessage;
import jakarta.mail.internet.MimeMultipart;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The SMTP dialogue, and each way in which it can end. */
class SmtpProviderTest {

  private static final String BUDI = "budi@example.com";

  @RegisterExtension final GivenSmtp given = new GivenSmtp();
  @AutoClose final ScriptedSmtp server = new ScriptedSmtp();
  private final UUID key = UUID.randomUUID();

  @Test
  void sendsWithImplicitTlsAndLogin() throws Exception {
    var setup = new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTPS);
    setup.setServerStartupTimeout(60_000);
    GreenMail greenMail = new GreenMail(setup);
    greenMail.start();
    try {
      greenMail.setUser("shop", "secret");
      EmailProvider provider =
          given.provider(
              greenMail.getSmtps().getPort(),
              "spring.mail.protocol=SMTPS",
              "spring.mail.username=shop",
              "spring.mail.password=secret",
              "spring.mail.properties.mail.smtps.ssl.trust=*",
              "spring.mail.properties.mail.smtps.ssl.checkserveridentity=false",
              "email.smtp.key-header=Resend-Idempotency-Key");

      String id = provider.send(key, emailTo(BUDI));

      MimeMessage message = greenMail.getReceivedMessages()[0];
      assertThat(provider.supportsIdempotencyKeys()).isTrue();
      assertThat(id).isEqualTo("<" + key + "@toko.example>").isEqualTo(message.getMessageID());
      assertThat(message.getHeader("Resend-Idempotency-Key")).containsExactly(key.toString());
      assertThat(message.getSubject()).isEqualTo("Dibayar ✓");
      assertThat(message.getFrom()[0]).hasToString("Toko <no-reply@toko.example>");
      var parts = (MimeMultipart) message.getContent();
      assertThat(parts.getBodyPart(0).getContent()).isEqualTo("Terima kasih");
      assertThat(parts.getBodyPart(1).getContent()).isEqualTo("<b>✓</b>");
    } finally {
      greenMail.stop();
    }
  }

  @Test
  void sendsAttachmentsIntactInShortAsciiLines() throws Exception {
    server.to("EHLO", "250-hello\r\n250-SIZE 0\r\n250 8BITMIME");
    EmailProvider provider = provider("spring.mail.properties.mail.smtp.allow8bitmime=true");
    Email email = new Email("a@toko.example", BUDI, "Paid", "text", "html");

    provider.send(key, email.withAttachments(GivenAttachments.DIFFICULT));

    List<String> lines = server.lines();
    List<String> message = lines.subList(lines.indexOf("DATA") + 1, lines.lastIndexOf("."));
    assertThat(provider.supportsAttachments()).isTrue();
    assertThat(message).allMatch(line -> line.matches("(?!Bcc:)[\\t -~]{0,998}"));
    GivenAttachments.assertSame(
        GivenSmtp.attachmentsOf(String.join("\r\n", message)), GivenAttachments.DIFFICULT);
  }

  @ParameterizedTest
  @CsvSource({
    "greeting, 220, false, UNAVAILABLE",
    "RCPT, 250, true, UNAVAILABLE",
    "., 250, false, UNKNOWN",
    "., 250, true, UNKNOWN"
  })
  void overlongReplyFailsLikeABrokenConnection(
      String command, int code, boolean lines, FailureKind kind) {
    server.to(command, (lines ? code + "-on\r\n" : code + " on ").repeat(10_000) + code + " ok");

    FailureReport report = failureOf(provider(), BUDI);

    assertThat(report.text()).contains("reply exceeds 64 KiB");
    assertThat(FailureClassifier.classify(report)).isEqualTo(kind);
  }

  @Test
  void limitAppliesToEachReplyOfASession() {
    String reply = "250-on\r\n".repeat(8_000) + "250 ok";
    server.to("MAIL", reply).to("RCPT", reply);

    provider().send(key, emailTo(BUDI));

    assertThat(server.received()).isOne();
  }

  @Test
  void countsTheBodiesTowardsTheAnnouncedSize() {
    server.to("EHLO", "250-hello\r\n250 SIZE 500000");

    assertThat(
            catchThrowableOfType(
                EmailNotSent.class, () -> provider().send(key, GivenMessages.LARGE)))
        .hasMessageContainingAll("too large", "limit is 500000");
  }

  @Test
  void rejectsAnEmailAboveTheAnnouncedSizeWithoutSendingIt() {
    server.to("EHLO", "250-hello\r\n250 SIZE 1000");
    EmailProvider provider = provider();
    Email email =
        emailTo(BUDI).withAttachments(List.of(GivenAttachments.random("a", "image/png", 900)));

    var notSent = catchThrowableOfType(EmailNotSent.class, () -> provider.send(key, email));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.RECIPIENT);
    assertThat(notSent).hasMessageContainingAll("too large", "limit is 1000");
    assertThat(server.lines()).noneMatch(line -> line.startsWith("MAIL"));
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH, 535 5.7.8 Not accepted - gsmtp, app password",
    "., 550 5.7.30 DKIM authentication did not pass, 'SPF, DKIM and DMARC'",
    "MAIL, 550 5.7.30 REQUIRETLS support required, email.from",
    "., 550 5.7.515 Access denied, 'SPF, DKIM and DMARC'"
  })
  void namesTheWayOut(String command, String reply, String advice) {
    server.to("EHLO", "250-hello\r\n250 AUTH PLAIN").to("AUTH", "235 ok").to(command, reply);

    FailureReport report =
        failureOf(provider("spring.mail.username=shop", "spring.mail.password=secret"), BUDI);

    assertThat(report.settings()).contains(advice);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTH, 535 5.7.139 Basic authentication is disabled",
    "MAIL, 530 5.7.57 Client not authenticated to send mail. Error: 535 5.7.139 Unsuccessful",
    "RCPT, 550 5.7.139 Disabled",
    "AUTH, 550 5.7.30 Basic authentication is not supported for Client Submission.",
    "MAIL, 550 5.7.30 Basic authentication is not supported for Client Submission.",
    "RCPT, 550 5.7.30 Basic authentication is not supported for Client Submission.",
    "., 550 5.7.30 Basic authentication is not supported for Client Submission."
  })
  void disabledPasswordLoginCallsForOAuth(String command, String reply) {
    server.to("EHLO", "250-hello\r\n250 AUTH PLAIN").to("AUTH", "235 ok").to(command, reply);

    FailureReport report =
        failureOf(provider("spring.mail.username=shop", "spring.mail.password=secret"), BUDI);

    assertThat(FailureClassifier.classify(report)).isEqualTo(FailureKind.ACCOUNT);
    assertThat(report.settings()).contains("email.smtp.oauth2.*").doesNotContain("mail.password");
  }

  @ParameterizedTest
  @CsvSource({
    "greeting, 554 5.7.1 blocked, CONNECT",
    "EHLO, 421 4.3.2 closing, CONNECT",
    "AUTH, 454 4.7.0 try later, LOGIN",
    "AUTH, 535 5.7.8 wrong, LOGIN",
    "MAIL, 550 5.7.1 unverified, SENDER",
    "MAIL, 530 5.7.0 log in first, SENDER",
    "MAIL, 421 4.3.2 busy, SENDER",
    "RCPT, 550 5.1.1 Empfänger unbekannt, RECIPIENT",
    "RCPT, 450 4.2.0 later, RECIPIENT",
    "RCPT, 421 4.3.2 closing, RECIPIENT",
    "DATA, 451 4.3.0 later, DATA",
    "., 554 5.7.1 spam, END_OF_DATA",
    "., 452 4.2.2 full, END_OF_DATA",
    "., 421 4.3.2 closing, END_OF_DATA"
  })
  void reportsTheStageAndTheRealReplyAlsoIfTheServerHangsUp(
      String command, String reply, Stage stage) {
    server.to("EHLO", "250-hello\r\n250 AUTH PLAIN").to("AUTH", "235 ok").to(command, reply);

    FailureReport report =
        failureOf(provider("spring.mail.username=shop", "spring.mail.password=secret"), BUDI);

    assertThat(report.stage()).isEqualTo(stage);
    assertThat(report.status() + " " + report.enhancedStatus() + " " + report.text())
        .isEqualTo(reply);
  }

  @ParameterizedTest
  @CsvSource({
    "MAIL, closes, SENDER, 0",
    "RCPT, is silent, RECIPIENT, 0",
    "DATA, closes, DATA, 0",
    "., closes, END_OF_DATA, 1",
    "., is silent, END_OF_DATA, 1"
  })
  @Tag("slow")
  void anEmailMayBeSentOnlyFromTheFinalDot(
      String command, String reply, Stage stage, int handovers) {
    server.to(command, reply);
    EmailProvider provider = provider("spring.mail.properties.mail.smtp.timeout=3000");
    var begun = new AtomicInteger();

    FailureReport report =
        catchThrowableOfType(
                EmailNotSent.class, () -> provider.send(key, emailTo(BUDI), begun::incrementAndGet))
            .report();

    assertThat(report.stage()).isEqualTo(stage);
    assertThat(report.status()).isNull();
    assertThat(begun).hasValue(handovers);
  }

  @Test
  void aDeniedHandoverSendsNothing() {
    EmailProvider provider = provider("email.smtp.max-connections=1");
    Handover denied =
        () -> {
          throw new HandoverDenied("The claim was lost", null);
        };

    assertThatThrownBy(() -> provider.send(key, emailTo(BUDI), denied))
        .isInstanceOf(HandoverDenied.class);

    await().atMost(Duration.ofMinutes(1)).until(() -> server.openConnections() == 0);
    assertThat(server.received()).isZero();
    send(provider, BUDI);
    assertThat(server.received()).isOne();
  }

  @Test
  void withholdsTheFinalDotWhenNoTimeIsLeftForItsReply() {
    Map.of(ScriptedSmtp.GREETING, 220, "EHLO", 250, "MAIL", 250, "RCPT", 250, "DATA", 354)
        .forEach(
            (command, code) ->
                server.to(command, (code + "-long\r\n").repeat(6_000) + code + " go"));
    EmailProvider provider =
        provider("email.smtp.timeout=1ms", "spring.mail.properties.mail.smtp.timeout=0");

    assertThat(failureOf(provider, BUDI).text()).contains("email.smtp.timeout");
    assertThat(server.received()).isZero();
  }

  @Test
  @Tag("slow")
  void withholdsTheFinalDotWhenTheHandoverLeavesNoTimeForItsReply() {
    EmailProvider provider = provider("email.smtp.timeout=5s");
    send(provider(), BUDI); // loads the classes of a dialogue
    Handover stalled =
        () -> await().during(Duration.ofSeconds(4)).until(() -> server.received() == 1);

    assertThatThrownBy(() -> provider.send(key, emailTo(BUDI), stalled))
        .isInstanceOf(HandoverDenied.class);

    assertThat(server.received()).isOne();
  }

  @Test
  void attachmentsExtendTheTimeBeforeTheFinalDot() {
    EmailProvider provider =
        provider("email.smtp.timeout=1ms", "spring.mail.properties.mail.smtp.timeout=0");
    var file = new Attachment("a.pdf", "application/pdf", new byte[3_000_000]);

    provider.send(key, emailTo(BUDI).withAttachments(List.of(file)));

    assertThat(server.received()).isOne();
  }

  @Test
  void aSlowDialogueEndsAtTheDeadline() {
    server.to("EHLO", ScriptedSmtp.IS_SILENT);
    var provider =
        new SelectedProvider(
            "smtp",
            provider("spring.mail.properties.mail.smtp.timeout=0"),
            Duration.ofMillis(700),
            Duration.ZERO);

    var failure =
        CompletableFuture.supplyAsync(
            () ->
                catchThrowableOfType(
                        EmailNotSent.class, () -> provider.send(key, emailTo(BUDI), Handover.NONE))
                    .report()
                    .stage(),
            Thread::startVirtualThread);

    assertThat(failure).succeedsWithin(Duration.ofMinutes(1)).isEqualTo(Stage.CONNECT);
  }

  @Test
  void aRefusedConnectionNamesTheServer() {
    server.close();

    FailureReport report = failureOf(provider(), BUDI);

    assertThat(report.stage()).isEqualTo(Stage.CONNECT);
    assertThat(report.text()).contains("localhost:" + server.port());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          email-smtp.eu-west-1.amazonaws.com | X-SES-MESSAGE-TAGS: kabar_event_id=KEY              | 250 Ok 0102018c2f6e1a2b-7d1b5c3e-1f2a-000000 | 0102018c2f6e1a2b-7d1b5c3e-1f2a-000000
          email-smtp.us-east-1.amazonaws.com | X-SES-CONFIGURATION-SET: reports                    | 250 Ok                                       | <KEY@toko.example>
          smtp.postmarkapp.com               | X-PM-Metadata-kabar_event_id: KEY                   | 250 2.0.0 Ok: queued as 4F2A1                | 4F2A1
          SMTP.sendgrid.net                  | X-SMTPAPI: {"unique_args":{"kabar_event_id":"KEY"},"filters":{"bypass_list_management":{"settings":{"enable":1}}}} | 250 Ok: queued as x-Y_z1                     | x-Y_z1
          smtp.eu.mailgun.org                | X-Mailgun-Variables: {"kabar_event_id":"KEY"}       | 250 Great success                            | KEY@toko.example
          mail.example.com                   | Message-ID: <KEY@toko.example>                      | 251 OK id=1tA-0003                           | 1tA-0003
          """)
  void sendsTheVendorsMetadataAndReturnsItsId(String host, String header, String reply, String id) {
    server.to(".", reply);
    EmailProvider provider =
        provider("email.smtp.vendor=" + SmtpVendor.of(host), "email.ses.configuration-set=reports");

    assertThat(provider.send(key, emailTo(BUDI))).isEqualTo(id.replace("KEY", key.toString()));
    assertThat(server.lines()).contains(header.replace("KEY", key.toString()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          SES      | <a ses:no-track href="https://toko.example/reset">
          POSTMARK | X-PM-TrackLinks: None
          POSTMARK | X-PM-TrackOpens: false
          MAILGUN  | X-Mailgun-Track: no
          MAILGUN  | X-Mailgun-Track-Clicks: no
          MAILGUN  | X-Mailgun-Track-Opens: no
          SENDGRID | X-SMTPAPI: {"unique_args":{"kabar_event_id":"KEY"},"filters":{"bypass_list_management":{"settings":{"enable":1}},"clicktrack":{"settings":{"enable":0,"enable_text":false}},"opentrack":{"settings":{"enable":0}},"ganalytics":{"settings":{"enable":0}}}}
          """)
  void switchesTrackingOffOnlyForAConfidentialEmail(SmtpVendor vendor, String line) {
    EmailProvider provider = provider("email.smtp.vendor=" + vendor);
    Email email = GivenMessages.withBodies("text", "<a href=\"https://toko.example/reset\">");
    String expected = line.replace("KEY", key.toString());

    provider.send(key, email);
    assertThat(server.lines()).doesNotContain(expected);

    provider.send(key, email.withConfidential(true));
    assertThat(server.lines()).contains(expected);
  }

  @Test
  void relatesALogoToTheHtmlAndKeepsAnInvoiceOutside() {
    provider().send(key, GivenMessages.WITH_LOGO);

    List<String> lines = server.lines();
    assertThat(lines)
        .filteredOn(line -> line.matches("Content-(Type|ID|Disposition):.*"))
        .extracting(line -> line.split(";", 2)[0])
        .containsExactly(
            "Content-Type: multipart/mixed",
            "Content-Type: multipart/alternative",
            "Content-Type: text/plain",
            "Content-Type: multipart/related",
            "Content-Type: text/html",
            "Content-Type: image/png",
            "Content-ID: <logo@toko.example>",
            "Content-Disposition: inline",
            "Content-Type: application/pdf",
            "Content-Disposition: attachment");
    assertThat(String.join("", lines)).containsPattern("multipart/related;\\s+type=\"text/html\"");
  }

  @Test
  void sendsAShopsMessageInShortAsciiLinesWithItsHeadersUnfolded() {
    EmailProvider provider = provider();

    provider.send(key, GivenMessages.JAPANESE);
    provider.send(key, GivenMessages.LARGE);

    assertThat(server.received()).isEqualTo(2);
    assertThat(server.lines()).allMatch(line -> line.matches("[\\t -~]{0,998}"));
    GivenMessages.HEADERS.forEach(
        (name, value) -> assertThat(server.lines()).contains(name + ": " + value));
  }

  private EmailProvider provider(String... settings) {
    return given.provider(server.port(), settings);
  }
}
