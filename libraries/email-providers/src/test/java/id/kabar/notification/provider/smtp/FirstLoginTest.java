package id.kabar.notification.provider.smtp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Stage;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstLoginTest {

  @ParameterizedTest
  @CsvSource({"535, 1", "454, 8"})
  void burstTriesARejectedPasswordOnce(int code, int expected) {
    var first = new FirstLogin();
    var logins = new AtomicInteger();
    var reply = new CompletableFuture<FailureReport>();
    List<FutureTask<String>> burst =
        Stream.generate(
                () ->
                    new FutureTask<String>(
                        () ->
                            first.connect(
                                () -> {
                                  logins.incrementAndGet();
                                  throw new EmailNotSent(reply.join());
                                })))
            .limit(8)
            .toList();
    List<Thread> threads = burst.stream().map(Thread.ofPlatform()::start).toList();
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> threads.stream().allMatch(each -> each.getState() == Thread.State.WAITING));

    reply.complete(FailureReport.smtp(Stage.LOGIN, code, "No"));

    burst.forEach(
        each ->
            assertThat(each)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withCauseInstanceOf(EmailNotSent.class));
    assertThat(logins).hasValue(expected);
    assertThat(first.connect(() -> "a later login")).isEqualTo("a later login");
  }
}
