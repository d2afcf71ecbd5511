package id.kabar.notification.provider.bounces;

import static id.kabar.notification.provider.bounces.GivenBounces.RETURNED;
import static id.kabar.notification.provider.bounces.GivenBounces.UNKNOWN;
import static id.kabar.notification.provider.bounces.GivenBounces.bounce;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import id.kabar.localstack.servers.Ports;
import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.bounces.BounceMailbox.Position;
import id.kabar.notification.provider.bounces.BounceMailbox.Unreadable;
import id.kabar.notification.provider.smtp.GivenSmtp;
import id.kabar.notification.provider.smtp.SmtpLogin;
import id.kabar.notification.provider.smtp.SmtpLogins;
import id.kabar.support.link.HostLink;
import id.kabar.testservers.DovecotImap;
import id.kabar.testservers.OidcIssuer;
import id.kabar.testservers.Postfix;
import jakarta.mail.Session;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.util.FileSystemUtils;

/** Reads a mailbox of a real Dovecot. */
@Tag("slow")
class BounceMailboxIT {

  private static final String BOUNCE = bounce(UNKNOWN, RETURNED);

  @AutoClose private static Postfix postfix;
  @AutoClose private static DovecotImap dovecot;
  private static Path maildir;

  @RegisterExtension final GivenSmtp given = new GivenSmtp();
  private final List<Optional<DeliveryReport>> read = new ArrayList<>();
  private final Instant since = Instant.now().minus(Duration.ofDays(3));
  private int delivered;

  @BeforeAll
  static void start() throws IOException {
    postfix = Postfix.start(List.of(Postfix.SENDER));
    dovecot = DovecotImap.start(postfix, Postfix.SENDER);
    maildir = postfix.maildirOf(Postfix.SENDER);
  }

  @BeforeEach
  void emptyMailbox() throws Exception {
    FileSystemUtils.deleteRecursively(maildir);
    mailbox().read(Position.START, since, read::add); // Dovecot creates its folders
  }

  @Test
  void readsEachBounceOnceAndCountsThoseThatItCannotUse() throws Exception {
    deliver("From: ani@example.com\nAuto-Submitted: auto-replied\n\n" + RETURNED);
    deliver("Content-Type: multipart/report; report-type=disposition-notification\n\n");
    deliver("Content-Type: message/rfc822\n\n" + BOUNCE);
    deliver("From: Mailer-Daemon@example.com\n\nNo such user\n\n" + RETURNED);
    deliver("Content-Type: multipart/report; boundary=\"\n\n--");
    deliver(bounce(UNKNOWN, "To: ani@example.com\n"));
    deliver(BOUNCE);
    BounceMailbox mailbox = mailbox();

    Position position = mailbox.read(Position.START, since, read::add);

    assertThat(read).map(Optional::isPresent).containsExactlyInAnyOrder(false, false, false, true);
    assertThat(mailbox.read(position, since, read::add)).isEqualTo(position);
    assertThat(read).hasSize(4);
    deliver(BOUNCE);
    mailbox.read(position, since, read::add);
    assertThat(read).hasSize(5);
  }

  @Test
  void changesNoMessage() throws Exception {
    Path message = deliver(BOUNCE);

    mailbox().read(Position.START, since, read::add);

    assertThat(read).hasSize(1);
    assertThat(message).as("a message with a flag would move to cur").hasContent(BOUNCE);
  }

  @Test
  void readsARenumberedMailboxAgainWithTheSameIds() throws Exception {
    deliver(BOUNCE);
    Position position = mailbox().read(Position.START, since, read::add);
    try (Stream<Path> files = Files.list(maildir)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.getFileName().toString().startsWith("dovecot-uidvalidity")) {
          Files.delete(file);
        }
      }
    }

    Position renumbered = mailbox().read(position, since, read::add);

    assertThat(renumbered.uidValidity()).isNotEqualTo(position.uidValidity());
    assertThat(read).hasSize(2).containsOnly(read.getFirst());
  }

  @Test
  void reportsTheArrivalAndSkipsOlderMessages() throws Exception {
    Instant arrival = Instant.ofEpochSecond(since.getEpochSecond() + 60);
    Files.setLastModifiedTime(deliver(BOUNCE), FileTime.from(arrival.minusSeconds(120)));
    Files.setLastModifiedTime(deliver(BOUNCE), FileTime.from(arrival));

    mailbox().read(Position.START, since, read::add);

    assertThat(read).map(report -> report.orElseThrow().at()).containsExactly(arrival);
  }

  @Test
  void downloadsNoOtherMessageAndOnlyTheStartOfABounce() throws Exception {
    for (int i = 0; i < 1_200; i++) {
      deliver("From: ani@example.com\nSubject: Re: Receipt\n\nThank you.\n");
    }
    deliver(bounce(UNKNOWN, RETURNED + "\n" + "An attachment\n".repeat(500_000)));

    mailbox().read(Position.START, since, read::add);

    assertThat(read).singleElement().matches(Optional::isPresent);
    var totals = Pattern.compile("out=(\\d+) .* hdr_count=1201 .* body_count=(\\d+)");
    await().until(() -> totals.matcher(dovecot.log()).find());
    var session = totals.matcher(dovecot.log()).results().findFirst().orElseThrow();
    assertThat(session.group(2)).isEqualTo("1");
    assertThat(Long.parseLong(session.group(1))).isLessThan(600_000);
  }

  @Test
  void namesTheCauseOfAFailure() {
    String url = "imaps://localhost:" + dovecot.tlsPort();

    assertFails(mailbox(new BounceSettings(url, "", "wrong", "ca")), "rejected the login");
    assertFails(mailbox(new BounceSettings(url + "/Returned", "", "", "ca")), "does not exist");
    assertFails(mailbox(new BounceSettings(url, "", "", null)), "TLS");
    assertFails(
        mailbox(new BounceSettings(url.replace("localhost", "127.0.0.1"), "", "", "ca")), "TLS");
    assertFails(
        mailbox(new BounceSettings("imap://localhost:" + Ports.free(), "", "", null)),
        "unreachable");
  }

  @Test
  void namesAMissingHostLink(@TempDir Path folder) throws IOException {
    int port = Ports.free();
    HostLink.listen(port, folder.resolve("socket"));

    assertFails(
        mailbox(new BounceSettings("imap://localhost:" + port, "", "", null)),
        "host-link does not run");
  }

  @Test
  void sendsNoPasswordToARemoteServerWithoutVerifiedTls() throws Exception {
    var settings = new BounceSettings("imap://imap.example.com", "", "", null);
    var remote = new ImapServer(settings, new SmtpLogin.Password("remote", Postfix.PASSWORD), null);
    var session = (Session) ReflectionTestUtils.getField(remote, "session");

    try (var plain = DovecotImap.start(postfix, Postfix.SENDER, "ssl = no")) {
      for (DovecotImap server : List.of(plain, dovecot)) {
        assertThatThrownBy(
                () ->
                    session
                        .getStore("imap")
                        .connect("localhost", server.port(), "remote", Postfix.PASSWORD))
            .hasMessageContaining("STARTTLS");
        assertThat(server.log()).doesNotContain("user=<remote>");
      }
    }
  }

  @Test
  void logsInWithTheTokenOfSmtp(@TempDir Path folder) throws Exception {
    deliver(BOUNCE);
    try (var issuer = OidcIssuer.start(folder, Duration.ofMinutes(10));
        var server = DovecotImap.startWithTokens(postfix, Postfix.SENDER, issuer)) {
      var settings = new BounceSettings("imap://localhost:" + server.port(), "", "", null);
      List<String> login =
          List.of(
              "spring.mail.username=" + OidcIssuer.MAILBOX,
              "spring.mail.password=left-over",
              "email.smtp.oauth2.token-uri=" + issuer.tokenUri(),
              "email.smtp.oauth2.client-id=" + OidcIssuer.CLIENT_ID,
              "email.smtp.oauth2.client-secret=" + OidcIssuer.CLIENT_SECRET);

      mailbox(settings, login.toArray(String[]::new)).read(Position.START, since, read::add);

      assertThat(read).hasSize(1);
      assertThat(server.log()).contains("method=XOAUTH2");

      var otherMailbox = new BounceSettings(settings.url(), "other@toko.example", "", null);
      BounceMailbox rejected = mailbox(otherMailbox, login.toArray(String[]::new));
      long before = issuer.tokenRequests();
      // A new token is requested at most every five seconds.
      await()
          .atMost(Duration.ofMinutes(1))
          .pollInterval(Duration.ofSeconds(1))
          .until(
              () -> {
                assertFails(rejected, "rejected the login");
                return issuer.tokenRequests() == before + 2;
              });
    }
  }

  private void assertFails(BounceMailbox mailbox, String cause) {
    assertThatThrownBy(() -> mailbox.read(Position.START, since, read::add))
        .isInstanceOfSatisfying(
            Unreadable.class,
            failure -> assertThat(failure.summary()).as(failure.getMessage()).contains(cause));
  }

  private BounceMailbox mailbox() {
    return mailbox(new BounceSettings("imaps://localhost:" + dovecot.tlsPort(), "", "", "ca"));
  }

  private BounceMailbox mailbox(BounceSettings settings, String... smtp) {
    var context =
        given.context(
            postfix.port(),
            Stream.concat(
                    Stream.of(
                        "spring.mail.username=" + Postfix.USERNAME,
                        "spring.mail.password=" + Postfix.PASSWORD,
                        "spring.ssl.bundle.pem.ca.truststore.certificate=file:"
                            + postfix.certificate()),
                    Stream.of(smtp))
                .toArray(String[]::new));
    return new BounceMailbox(
        settings, context.getBean(SmtpLogins.class), context.getBean(SslBundles.class));
  }

  private Path deliver(String message) throws IOException {
    return Files.writeString(maildir.resolve("new/" + delivered++ + ".test"), message);
  }
}
