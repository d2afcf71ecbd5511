package id.kabar.notification.recovery.deliveryreports;

import static id.kabar.operators.diagnostics.Severity.OK;
import static id.kabar.operators.diagnostics.Severity.WARNING;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;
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
import id.kabar.operators.diagnostics.Severity;
import id.kabar.testservers.DovecotImap;
import id.kabar.testservers.Postfix;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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
  private Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS).minus(Duration.ofDays(90));

  private final AtomicLong nanoTime = new AtomicLong();
  private volatile long nanosPerReading;
  private final CountDownLatch disconnected = new CountDownLatch(1);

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
    now = now.plus(Duration.ofDays(31));
    startInstance(Postfix.PASSWORD);
    pollAfter(MINUTE); // finds nothing, so the position is UID 0

    Path aside = maildir.resolveSibling("aside");
    UUID duringOutage = bounceArrives();
    replaceMaildirByAFile(aside);
    pollAfter(Duration.ofDays(35));
    assertThat(reports.problem()).isPresent();
    Files.delete(maildir);
    Files.move(aside, maildir);
    pollAfter(Duration.ofDays(5));

    assertThat(read).containsExactly(duringOutage);
  }

  @Test
  void startReadsTheBouncesOfThirtyDays() throws IOException {
    bounceArrives();
    now = now.plus(Duration.ofHours(2));
    UUID unread = bounceArrives();
    now = now.plus(Duration.ofDays(30)).minus(Duration.ofHours(1));

    startInstance(Postfix.PASSWORD);
    pollAfter(MINUTE);

    assertThat(read).containsExactly(unread);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTHENTICATE, 0, KEEP_ALIVE,   0",
    "AUTHENTICATE, 0, FLOOD,        0",
    "EXAMINE,      0, ENDLESS_LINE, 0",
    "SEARCH,       0, KEEP_ALIVE,   0",
    "BODY.PEEK,    0, SAME_MESSAGE, 0",
    "BODY.PEEK,    2, KEEP_ALIVE,   1",
    "BODY.PEEK,    2, ENDLESS_BODY, 1",
    "BODY.PEEK,    2, SILENCE,      1",
    "BODY.PEEK,    2, FLOOD,        1"
  })
  @Timeout(value = 1, unit = MINUTES, threadMode = SEPARATE_THREAD)
  void stalledPollEndsAndKeepsItsPositionAndLookBack(
      String command, int quota, Stall stall, int readBefore) throws Exception {
    List<UUID> bounces = List.of(bounceArrives(), bounceArrives(), bounceArrives());
    now = now.plus(Duration.ofDays(29));
    try (var proxy = new ThrottlingProxy(dovecot.port(), command, (_, to) -> hold(to, stall))) {
      startInstance(proxy.port(), Postfix.PASSWORD);
      proxy.quota.set(quota);

      pollAfter(Duration.ofDays(2));

      disconnected.await();
      assertThat(read).isEqualTo(bounces.subList(0, readBefore));
      assertThat(reports.passedOver()).isEmpty();
      assertThat(reports.problem()).hasValue("The server did not complete its response.");
      assertThat(finding().toString()).contains("ERROR", "cannot be read");

      proxy.quota.set(100);
      pollAfter(MINUTE);

      assertThat(read).isEqualTo(bounces);
      assertThat(finding().message()).isEqualTo("The mailbox was read.");
    }
  }

  @ParameterizedTest
  @CsvSource({"imap, ENDLESS_LINE", "imaps, ENDLESS_TLS_RECORD"})
  @Timeout(value = 1, unit = MINUTES, threadMode = SEPARATE_THREAD)
  void stalledGreetingOrHandshakeEndsThePoll(String protocol, Stall stall) throws Exception {
    try (var server = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      LossyRelay.inBackground(() -> hold(server.accept(), stall));
      startInstance(protocol + "://localhost:" + server.getLocalPort(), Postfix.PASSWORD);

      pollAfter(MINUTE);

      disconnected.await();
      assertThat(reports.problem()).hasValue("The server did not complete its response.");
    }
  }

  @Test
  @Timeout(value = 1, unit = MINUTES, threadMode = SEPARATE_THREAD)
  void stalledLogoutEndsAPollThatHasReadTheMailbox() throws Exception {
    UUID bounce = bounceArrives();
    try (var proxy =
        new ThrottlingProxy(dovecot.port(), "LOGOUT", (_, to) -> hold(to, Stall.KEEP_ALIVE))) {
      startInstance(proxy.port(), Postfix.PASSWORD);

      pollAfter(MINUTE);

      disconnected.await();
      assertThat(read).containsExactly(bounce);
      assertThat(finding().message()).isEqualTo("The mailbox was read.");
    }
  }

  @Test
  void slowResponseContinuesWhileItReturnsMessages() throws IOException {
    for (int i = 0; i < 300; i++) {
      Files.writeString(maildir.resolve("new/" + i + ".reply"), "From: ani@example.com\n\nHalo\n");
    }
    UUID bounce = bounceArrives();
    nanosPerReading = Duration.ofSeconds(1).toNanos();

    pollAfter(MINUTE);

    assertThat(read).containsExactly(bounce);
    assertThat(reports.problem()).isEmpty();
  }

  @Test
  void failedPollDoesNotEndTheRetriesOfAMessage() throws IOException {
    UUID first = lock(bounceArrives());
    UUID second = lock(bounceArrives());
    try (var proxy = new ThrottlingProxy(dovecot.port(), "FETCH", "NO Request is throttled.")) {
      startInstance(proxy.port(), Postfix.PASSWORD);
      proxy.quota.set(100);
      pollAfter(MINUTE);
      for (UUID each : List.of(first, second)) {
        Files.setPosixFilePermissions(fileOf(each), PosixFilePermissions.fromString("r--r--r--"));
      }

      proxy.quota.set(2);
      pollAfter(Duration.ofDays(4));
      proxy.quota.set(100);
      pollAfter(Duration.ofMinutes(15));

      assertThat(read).containsExactly(first, second);
    }
  }

  @Test
  void doctorWarnsAfterTwentyMinutesWithoutProgress() throws IOException {
    bounceArrives();
    bounceArrives();
    List<Severity> duringThePoll = new ArrayList<>();
    afterEachReport =
        () -> {
          for (int minutes : List.of(18, 2)) {
            now = now.plus(Duration.ofMinutes(minutes));
            duringThePoll.add(finding().severity());
          }
        };

    pollAfter(MINUTE);

    assertThat(duringThePoll).containsExactly(OK, WARNING, OK, WARNING);
    assertThat(finding().severity()).isEqualTo(OK);
    now = now.plus(Duration.ofMinutes(20));
    assertThat(finding().message()).contains("no progress").doesNotContain("was read");
  }

  @Test
  void pollThatARestoreInterruptsHasNotReadTheMailbox() throws IOException {
    UUID bounce = bounceArrives();
    startInstance(Postfix.PASSWORD);
    when(ledger.isBeingChecked()).thenReturn(false, true, false);

    pollAfter(MINUTE);
    assertThat(finding().severity()).isEqualTo(WARNING);

    pollAfter(Duration.ofSeconds(5));
    assertThat(read).containsExactly(bounce);
  }

  private void hold(Socket client, Stall stall) throws IOException {
    try (client) {
      stall.hold(client, nanoTime);
    } finally {
      disconnected.countDown();
    }
  }

  private void startInstance(String password) {
    startInstance(dovecot.port(), password);
  }

  private void startInstance(int port, String password) {
    startInstance("imap://localhost:" + port, password);
  }

  private void startInstance(String url, String password) {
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
    mailbox = GivenMailbox.of(url, password, () -> nanoTime.addAndGet(nanosPerReading));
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
