package id.kabar.notification.provider.smtp;

import static id.kabar.notification.provider.smtp.GivenSmtp.failureOf;
import static id.kabar.notification.provider.smtp.GivenSmtp.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import id.kabar.testservers.ScriptedSmtp;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmtpPoolTest {

  private static final String BUDI = "budi@example.com";

  @RegisterExtension final GivenSmtp given = new GivenSmtp();
  @AutoClose final ScriptedSmtp server = new ScriptedSmtp();

  @ParameterizedTest
  @CsvSource({
    "MAIL, closes",
    "MAIL, 452 4.4.5 Limit reached",
    "RCPT, 421 4.7.0 Reconnect",
    "RCPT, 550 Too many messages in this session",
    "., 421 4.4.2 Too many messages"
  })
  void reusesAConnectionUntilItsSessionEnds(String command, String reply) {
    server.afterEmailsPerSession(2, command, reply);
    EmailProvider provider = given.provider(server.port(), "email.smtp.idle-timeout=10m");

    IntStream.range(0, 6).forEach(_ -> send(provider, BUDI));

    assertThat(server.connections()).isEqualTo(3);
  }

  @Test
  void neverRepeatsAnEmailWhoseFinalDotGotNoReply() {
    server.afterEmailsPerSession(1, ".", ScriptedSmtp.CLOSES);
    EmailProvider provider = given.provider(server.port(), "email.smtp.idle-timeout=10m");
    send(provider, BUDI);

    assertThat(failureOf(provider, BUDI).stage()).isEqualTo(Stage.END_OF_DATA);
    assertThat(server.received()).isEqualTo(2);
  }

  @Test
  @Tag("slow")
  void replacesAnIdleConnectionThatNoLongerResponds() {
    server.to("NOOP", ScriptedSmtp.IS_SILENT);
    EmailProvider provider =
        given.provider(server.port(), "email.smtp.idle-timeout=10m", "email.smtp.timeout=10m");

    await()
        .atMost(Duration.ofMinutes(1))
        .pollInterval(Duration.ofMillis(600))
        .until(
            () -> {
              send(provider, BUDI);
              return server.connections() == 2;
            });
  }

  @Test
  void closesIdleConnections() {
    send(given.provider(server.port(), "email.smtp.idle-timeout=100ms"), BUDI);

    await().atMost(Duration.ofMinutes(1)).until(() -> server.lines().contains("QUIT"));
  }

  @Test
  void connectionsHeldByOtherClientsAreReportedOnlyIfThatLasts() {
    server.to(ScriptedSmtp.GREETING, "421 4.7.0 Error: too many connections");
    EmailProvider provider = given.provider(server.port());

    List<FailureReport> reports =
        Stream.generate(() -> failureOf(provider, BUDI)).limit(21).toList();

    assertThat(reports.getFirst().hint()).isEqualTo(FailureKind.BUSY);
    assertThat(reports.getLast().hint()).isNull();
  }

  @Test
  void theLimitShrinksAndIsRetestedLessAndLessOften() {
    var millis = new AtomicLong();
    var limit = new ConnectionLimit(8, () -> TimeUnit.MILLISECONDS.toNanos(millis.get()));

    for (long delay : List.of(500L, 1_000L, 2_000L)) {
      limit.rejectedBeside(3);
      millis.addAndGet(delay - 1);
      limit.succeededWith(3);
      assertThat(limit.current()).isEqualTo(3);
      millis.incrementAndGet();
      limit.succeededWith(3);
      limit.succeededWith(3);
      assertThat(limit.current()).isEqualTo(4);
    }
    IntStream.range(0, 10).forEach(_ -> limit.succeededWith(limit.current()));
    assertThat(limit.current()).isEqualTo(8);
  }
}
