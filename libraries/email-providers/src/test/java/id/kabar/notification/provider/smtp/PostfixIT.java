package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.adviceOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.emailTo;
import static id.kabar.notification.provider.smtp.GivenSmtp.failureOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.send;
import static id.kabar.notification.provider.smtp.GivenSmtp.sendAll;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.provider.Email;
import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureClassifier;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.GivenAttachments;
import id.kabar.notification.provider.Stage;
import id.kabar.testservers.Postfix;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The provider against a real Postfix. */
@Tag("slow")
class PostfixIT {

  private static final List<String> INTERNATIONAL =
      List.of("saša@example.com", "michał@example.com", "kovač@example.com", "用户@example.com");
  private static final List<String> BURST =
      IntStream.range(0, 40).mapToObj(i -> "customer" + i + "@example.com").toList();
  private static final String BUDI = "budi@example.com";
  private static final String SARI = "sari@example.com";
  private static final int DEFAULT_SIZE_LIMIT = 10_240_000;
  private static final String PROPERTY = "spring.mail.properties.mail.smtp.";

  private static Postfix postfix;

  @RegisterExtension final GivenSmtp given = new GivenSmtp();

  @BeforeAll
  static void start() throws IOException {
    postfix =
        Postfix.start(
            Stream.of(INTERNATIONAL, BURST, List.of(BUDI, SARI)).flatMap(List::stream).toList());
  }

  @AfterAll
  static void stop() throws IOException {
    if (postfix != null) {
      postfix.close();
    }
  }

  /** Postfix counts the previous test's connections until it has logged their end. */
  @BeforeEach
  void awaitFreeConnections() {
    await()
        .atMost(Duration.ofMinutes(1))
        .until(
            postfix::log, log -> count(log, ": connect from") == count(log, ": disconnect from"));
  }

  @Test
  void deliversToInternationalMailboxesWithOnlyHostAndLogin() {
    EmailProvider provider = provider();

    for (String mailbox : INTERNATIONAL) {
      String id = send(provider, mailbox);

      assertThat(awaitEmails(mailbox))
          .singleElement()
          .asString()
          .contains("\nTo: " + mailbox, "with UTF8SMTPSA id " + id);
    }
  }

  @Test
  void shrinksToTheConnectionLimitWithoutFailingAnEmail() {
    EmailProvider provider = provider("email.smtp.timeout=10m");

    sendAll(provider, BURST);

    assertThat(provider.concurrencyLimit()).isLessThanOrEqualTo(Postfix.CONNECTION_LIMIT + 1);
    assertThat(BURST).allSatisfy(mailbox -> assertThat(awaitEmails(mailbox)).hasSize(1));
  }

  @Test
  void deliversAttachmentsIntact() throws Exception {
    provider().send(UUID.randomUUID(), emailTo(SARI).withAttachments(GivenAttachments.DIFFICULT));

    GivenAttachments.assertSame(
        GivenSmtp.attachmentsOf(awaitEmails(SARI).getFirst()), GivenAttachments.DIFFICULT);
  }

  /** Just below the limit, the headers exceed it, which only the server notices. */
  @ParameterizedTest
  @CsvSource({"-57, 552 5.3.4", "57, limit is 10240000"})
  void rejectsOnlyTheEmailThatIsTooLarge(int excess, String detail) {
    var file =
        GivenAttachments.random("a.pdf", "application/pdf", DEFAULT_SIZE_LIMIT / 78 * 57 + excess);
    Email email = emailTo(SARI).withAttachments(List.of(file));

    var notSent =
        catchThrowableOfType(EmailNotSent.class, () -> provider().send(UUID.randomUUID(), email));

    assertThat(FailureClassifier.classify(notSent.report())).isEqualTo(FailureKind.RECIPIENT);
    assertThat(notSent).hasMessageContaining(detail);
  }

  @Test
  void reportsAnUnknownMailbox() {
    assertThat(failureOf(provider(), "žofia@example.com").masked())
        .contains("550 5.1.1", "User unknown")
        .doesNotContain("ofia");
  }

  @Test
  void checksTheLogin() {
    assertThat(provider().checkLogin().orElseThrow()).contains("with TLS and logged in");

    FailureReport report =
        catchThrowableOfType(EmailNotSent.class, provider("spring.mail.password=wrong")::checkLogin)
            .report();

    assertThat(report.describe()).contains("535 5.7.8", "login");
    assertThat(report.settings()).contains("spring.mail.password");
  }

  /** By default, Postfix delays its verdict on the sender until the first recipient. */
  @Test
  void checkDoesNotVouchForASenderThatIsRejectedLater() {
    EmailProvider provider = provider(PROPERTY + "from=stranger@toko.example");

    assertThat(provider.checkLogin().orElseThrow())
        .contains("`kabar email test` proves the sender");

    FailureReport report = failureOf(provider, BUDI);
    assertThat(report.describe()).contains("553 5.7.1", "Sender address rejected");
    assertThat(report.settings()).startsWith(PROPERTY + "from");
  }

  @Test
  void requiredTlsVerifiesTheCertificateAndTheHostName() {
    String required = "spring.mail.properties.mail.smtp.starttls.required=true";
    String bundle = "spring.mail.ssl.bundle=mail";
    String trusted =
        "spring.ssl.bundle.pem.mail.truststore.certificate=file:" + postfix.certificate();

    assertThat(failureOf(provider(required), BUDI).stage()).isEqualTo(Stage.TLS);
    assertThat(
            failureOf(provider(required, bundle, trusted, "spring.mail.host=127.0.0.1"), BUDI)
                .stage())
        .isEqualTo(Stage.TLS);
    send(provider(required, bundle, trusted), BUDI);

    assertThat(awaitEmails(BUDI)).singleElement().asString().contains("with ESMTPSA");
  }

  /** By default, Postfix delays this rejection until it knows the recipient. */
  @ParameterizedTest
  @CsvSource({"yes", "no"})
  void namesTheSettingForARejectedEhloName(String delayed) throws IOException {
    try (Postfix relay =
        relay(
            "smtpd_delay_reject = " + delayed,
            "smtpd_helo_restrictions = check_helo_access inline:{toko.example=REJECT}")) {
      assertThat(adviceOf(given.provider(relay.port()), BUDI)).startsWith(PROPERTY + "localhost");

      assertDelivers(relay, PROPERTY + "localhost=server.example");
    }
  }

  @Test
  void namesTheProtocolForImplicitTlsOnAnotherPort() throws IOException {
    try (Postfix relay = relay("smtpd_tls_wrappermode = yes")) {
      assertThat(adviceOf(given.provider(relay.port(), "email.smtp.timeout=1s"), BUDI))
          .contains("spring.mail.protocol=smtps");

      assertDelivers(
          relay,
          "spring.mail.protocol=smtps",
          "spring.mail.ssl.bundle=mail",
          "spring.ssl.bundle.pem.mail.truststore.certificate=file:" + relay.certificate());
    }
  }

  @Test
  void namesTheProtocolForAPortWithoutImplicitTls() {
    assertThat(adviceOf(provider("spring.mail.protocol=smtps"), BUDI))
        .contains("spring.mail.protocol");
  }

  @Test
  void namesUnencryptedSendingOnlyForABrokenStarttlsWithoutALogin() throws IOException {
    String off = PROPERTY + "starttls.enable=false";
    try (Postfix relay = relay("smtpd_tls_chain_files =", "smtpd_tls_cert_file = /missing.pem")) {
      assertThat(adviceOf(given.provider(relay.port()), BUDI)).contains(off, "unencrypted");
      assertThat(
              List.of(
                  given.provider(
                      relay.port(), "spring.mail.username=shop", "spring.mail.password=secret"),
                  given.provider(relay.port(), PROPERTY + "starttls.required=true"),
                  given.provider(postfix.port(), PROPERTY + "starttls.enable=true"))) // untrusted
          .allSatisfy(it -> assertThat(adviceOf(it, BUDI)).doesNotContain("starttls.enable"));

      assertDelivers(relay, off);
    }
  }

  /** A Postfix that requires neither TLS nor a login. */
  private static Postfix relay(String... settings) throws IOException {
    return Postfix.start(
        List.of(BUDI),
        "smtpd_tls_security_level = may",
        "mynetworks = 127.0.0.1",
        "smtpd_relay_restrictions = permit_mynetworks, reject",
        "smtpd_sender_restrictions =",
        String.join("\n", settings));
  }

  private void assertDelivers(Postfix relay, String... settings) {
    send(given.provider(relay.port(), settings), BUDI);
    await().atMost(Duration.ofMinutes(1)).until(() -> relay.emailsOf(BUDI).size() == 1);
  }

  private EmailProvider provider(String... settings) {
    var login =
        Stream.of(
            "spring.mail.username=" + Postfix.USERNAME, "spring.mail.password=" + Postfix.PASSWORD);
    return given.provider(
        postfix.port(), Stream.concat(login, Stream.of(settings)).toArray(String[]::new));
  }

  private static List<String> awaitEmails(String mailbox) {
    return await()
        .pollDelay(Duration.ZERO)
        .atMost(Duration.ofMinutes(1))
        .until(() -> postfix.emailsOf(mailbox), emails -> !emails.isEmpty());
  }

  private static long count(String log, String text) {
    return log.lines().filter(line -> line.contains(text)).count();
  }
}
