package id.kabar.notification.recovery.deliveryreports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.provider.DeliveryReport;
import id.kabar.notification.provider.bounces.BounceMailbox;
import id.kabar.notification.provider.bounces.GivenMailbox;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.testservers.DovecotImap;
import id.kabar.testservers.Postfix;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.FileSystemUtils;

/** When the mailbox of a real Dovecot is polled, and which of its messages each poll reads. */
@Tag("slow")
class MailboxPollsIT {

  private static final Duration MINUTE = Duration.ofMinutes(1);

  @AutoClose private static Postfix postfix;
  @AutoClose private static DovecotImap dovecot;
  private static Path maildir;

  private final LedgerCheckpoints ledger = mock(RETURNS_DEEP_STUBS);
  private final List<UUID> read = new ArrayList<>();
  private Runnable afterEachReport = () -> {};

  /** In the past, so that no message arrives in the server's future. */
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(30));

  private BounceMailbox mailbox;
  private MailboxReports reports;

  @BeforeAll
  static void start() throws IOException {
    postfix = Postfix.start(List.of(Postfix.SENDER));
    dovecot = DovecotImap.start(postfix, Postfix.SENDER);
    maildir = postfix.maildirOf(Postfix.SENDER);
  }

  @BeforeEach
  void emptyMailbox() throws IOException {
    FileSystemUtils.deleteRecursively(maildir);
    when(ledger.read().server()).thenReturn("primary");
    startInstance(Postfix.PASSWORD);
    pollAfter(Duration.ZERO); // Dovecot creates its folders
  }

  @Test
  void waitsFifteenMinutesAfterARejectedLogin() throws IOException {
    startInstance("wrong");
    Instant retry = now.plus(Duration.ofMinutes(16));

    for (int minute = 0; minute < 15; minute++) {
      pollAfter(MINUTE);
    }
    assertThat(finding().toString()).contains("rejected the login", retry.toString());
    assertThat(reports.problem())
        .as("without the server's words")
        .hasValue("The server rejected the login.");
    pollAfter(MINUTE);

    assertThat(finding().toString()).contains(retry.plus(Duration.ofMinutes(15)).toString());
    var failedLogin = Pattern.compile("auth failed, 1 attempts");
    await().until(() -> failedLogin.matcher(dovecot.log()).results().count() == 2);
  }

  /** The first two rejections are those of Microsoft 365. */
  @ParameterizedTest
  @CsvSource({
    "BODY.PEEK, NO Request is throttled. Suggested Backoff Time: 299910 milliseconds, 1",
    "BODY.PEEK, BAD Request is throttled. Suggested Backoff Time: 89117 milliseconds, 1",
    "FETCH,     NO Later,                                                             2",
    "FETCH,     BAD Later,                                                            2"
  })
  void throttledPollPassesOverNothingAndContinuesAfterFifteenMinutes(
      String command, String rejection, int rejectedCommands) throws IOException {
    UUID first = bounceArrives();
    UUID second = bounceArrives();
    UUID third = bounceArrives();
    try (var proxy = new ThrottlingProxy(dovecot.port(), command, rejection)) {
      startInstance(proxy.port(), Postfix.PASSWORD);
      proxy.quota.set(2); // the headers and one bounce

      pollAfter(MINUTE);
      pollAfter(Duration.ofMinutes(14));

      assertThat(read).containsExactly(first);
      assertThat(reports.passedOver()).isEmpty();
      assertThat(reports.problem()).hasValue("The server is limiting requests.");
      assertThat(proxy.quota).hasValue(-rejectedCommands);

      proxy.quota.set(3);
      pollAfter(MINUTE);

      assertThat(read).containsExactly(first, second, third);
      assertThat(reports.problem()).isEmpty();
    }
  }

  @Test
  void throttledOpeningOfTheFolderIsRepeatedOnlyAfterFifteenMinutes() throws IOException {
    try (var proxy = new ThrottlingProxy(dovecot.port(), "EXAMINE", "NO Request is throttled.")) {
      startInstance(proxy.port(), Postfix.PASSWORD);

      pollAfter(MINUTE);
      pollAfter(Duration.ofMinutes(14));

      assertThat(reports.problem()).hasValue("The server is limiting requests.");
      assertThat(proxy.quota).hasValue(-1);
    }
  }

  @Test
  void throttledPollKeepsTheMessagesThatItWasToRetry() throws IOException {
    List<UUID> locked = List.of(lock(bounceArrives()), lock(bounceArrives()));
    try (var proxy = new ThrottlingProxy(dovecot.port(), "FETCH", "NO Request is throttled.")) {
      startInstance(proxy.port(), Postfix.PASSWORD);
      proxy.quota.set(100);
      pollAfter(MINUTE);
      for (UUID each : locked) {
        Files.setPosixFilePermissions(fileOf(each), PosixFilePermissions.fromString("r--r--r--"));
      }

      proxy.quota.set(2);
      pollAfter(MINUTE);
      assertThat(reports.passedOver()).containsExactly(2L);

      proxy.quota.set(2);
      pollAfter(Duration.ofMinutes(15));
      assertThat(read).isEqualTo(locked);
      assertThat(reports.problem()).isEmpty();
    }
  }

  @Test
  void passesOverAnUnreadableMessageAndReadsItOnceItIsFixed() throws IOException {
    UUID earlier = bounceArrives();
    UUID locked = lock(bounceArrives());
    UUID later = bounceArrives();

    pollAfter(Duration.ofDays(10)); // the three days count from the failure, not from the arrival
    UUID latest = bounceArrives();
    pollAfter(MINUTE);

    assertThat(read).containsExactly(earlier, later, latest);
    assertThat(finding().toString()).contains("WARNING", "UIDs [2]");
    assertThat(reports.problem()).isPresent();

    pollAfter(Duration.ofDays(2));
    Files.setPosixFilePermissions(fileOf(locked), PosixFilePermissions.fromString("r--r--r--"));
    pollAfter(MINUTE);
    pollAfter(MINUTE);

    assertThat(read).containsExactly(earlier, later, latest, locked);
    assertThat(reports.problem()).isEmpty();
  }

  @Test
  void stopsRetryingAMessageWhenItIsDeletedOrAfterThreeDays() throws IOException {
    UUID deleted = lock(bounceArrives());
    lock(bounceArrives());
    pollAfter(MINUTE);
    assertThat(finding().toString()).contains("UIDs [1, 2]");

    Files.delete(fileOf(deleted));
    pollAfter(Duration.ofDays(3));
    assertThat(finding().toString()).contains("UIDs [2]");

    pollAfter(MINUTE);
    assertThat(reports.problem()).isEmpty();
  }

  @Test
  void failedReconnectionKeepsThePosition() throws IOException {
    UUID first = bounceArrives();
    UUID second = bounceArrives();
    UUID third = bounceArrives();
    Path aside = maildir.resolveSibling("aside");
    afterEachReport = () -> replaceMaildirByAFile(aside);

    pollAfter(MINUTE);
    assertThat(read).containsExactly(first);
    assertThat(finding().toString()).contains("ERROR", "cannot be read");

    afterEachReport = () -> {};
    Files.delete(maildir);
    Files.move(aside, maildir);
    pollAfter(MINUTE);
    assertThat(read).containsExactly(first, second, third);
  }

  @Test
  void readsTheBouncesOfALongOutageButNoneFromLongBeforeTheStart() throws IOException {
    bounceArrives();
    now = now.plus(Duration.ofDays(6));
    startInstance(Postfix.PASSWORD);
    pollAfter(MINUTE); // finds nothing, so the position is UID 0

    Path aside = maildir.resolveSibling("aside");
    UUID duringOutage = bounceArrives();
    replaceMaildirByAFile(aside);
    pollAfter(Duration.ofDays(5));
    assertThat(reports.problem()).isPresent();
    Files.delete(maildir);
    Files.move(aside, maildir);
    pollAfter(Duration.ofDays(5));

    assertThat(read).containsExactly(duringOutage);
  }

  private void startInstance(String password) {
    startInstance(dovecot.port(), password);
  }

  private void startInstance(int port, String password) {
    Clock clock = mock();
    when(clock.instant()).thenAnswer(_ -> now);
    DeliveryReports stored = mock();
    doAnswer(
            call -> {
              read.add(call.<List<DeliveryReport>>getArgument(0).getFirst().eventId());
              afterEachReport.run();
              return null;
            })
        .when(stored)
        .add(any(), any());
    mailbox = GivenMailbox.of(port, password);
    var transaction = new TransactionTemplate(mock(PlatformTransactionManager.class));
    reports =
        new MailboxReports(mailbox, stored, ledger, transaction, clock, new SimpleMeterRegistry());
  }

  private void pollAfter(Duration wait) {
    now = now.plus(wait);
    reports.pollIfDue();
  }

  private Finding finding() {
    return new BounceDiagnostic(mailbox, reports, mock(), ledger).run().getFirst();
  }

  /** Dovecot numbers new messages by the time at the start of their names. */
  private UUID bounceArrives() throws IOException {
    now = now.plusSeconds(1);
    var event = new UUID(0, now.getEpochSecond());
    Files.writeString(
        fileOf(event),
        """
        Content-Type: multipart/report; report-type=delivery-status; boundary=b

        --b
        Content-Type: message/delivery-status

        Final-Recipient: rfc822; ani@example.com
        Action: failed
        Status: 5.1.1
        --b
        Content-Type: text/rfc822-headers

        To: ani@example.com
        X-Kabar-Event-Id: %s
        --b--
        """
            .formatted(event));
    Files.setLastModifiedTime(fileOf(event), FileTime.from(now));
    return event;
  }

  private static Path fileOf(UUID event) {
    return maildir.resolve("new/" + event.getLeastSignificantBits() + ".test");
  }

  private static UUID lock(UUID event) throws IOException {
    Files.setPosixFilePermissions(fileOf(event), PosixFilePermissions.fromString("---------"));
    return event;
  }

  private static void replaceMaildirByAFile(Path aside) {
    try {
      Files.move(maildir, aside);
      Files.createFile(maildir);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
