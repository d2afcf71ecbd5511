package id.kabar.notification.operations.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_MOCKS;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.reset;
import static org.mockito.Mockito.when;

import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.RefusedEmails;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.support.tasks.PeriodicTasks;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessResourceFailureException;

class DatabaseOutageTest {

  private final RuntimeException failure =
      new DataAccessResourceFailureException("ani@example.com");

  @AutoClose private final GivenChannel channel = new GivenChannel();
  private final AlertSettings settings = new AlertSettings(channel.url(), "http://localhost:9082");
  private final ChatWebhook webhook =
      new ChatWebhook(settings, Clock.systemUTC(), new SimpleMeterRegistry());
  private final Incidents incidents = mock();
  private final FailureConditions failures = mock();
  private final FailedCalls failedCalls = mock();
  private final PeriodicTasks tasks = new PeriodicTasks(System::nanoTime);
  private Instant now = Instant.parse("2027-01-01T10:00:00Z");
  private final Alerts alerts =
      new Alerts(
          mock(SendingConditions.class, RETURNS_MOCKS),
          mock(),
          failures,
          mock(),
          incidents,
          webhook,
          new DatabaseOutage(
              webhook, new Messages(settings, "", GivenSettings.email()), failedCalls, () -> now));

  @BeforeEach
  void noEmailIsRefused() {
    when(failedCalls.refused()).thenReturn(new RefusedEmails(0, Instant.EPOCH));
  }

  @Test
  void recoveryWaitsForTheCountOfRefusedEmails() {
    when(failedCalls.refused()).thenThrow(failure).thenReturn(new RefusedEmails(3, now));

    failFor(125);
    runFor(300);

    assertThat(channel.messages)
        .hasSize(2)
        .last()
        .asString()
        .contains("Resolved", "3 emails were refused")
        .doesNotContain("No action");
  }

  @Test
  void postsOnceAfterTwoMinutesAndOnceOnRecovery() {
    failFor(120);
    assertThat(channel.messages).isEmpty();

    failFor(5);
    assertThat(channel.messages)
        .singleElement()
        .asString()
        .contains("Problem: Customers' emails", "The database", "10:00 UTC", "disk is full")
        .doesNotContain("ani@");

    failFor(300);
    runFor(300);
    assertThat(channel.messages)
        .hasSize(2)
        .last()
        .asString()
        .contains("Resolved: Emails no longer wait");

    failFor(125);
    assertThat(channel.messages).hasSize(3);
  }

  @Test
  void postsIfOnlyWritesFail() {
    doThrow(failure).when(incidents).record(any());

    runFor(300);

    assertThat(channel.messages)
        .singleElement()
        .asString()
        .contains("Problem: Customers' emails", "The database", "10:00 UTC")
        .doesNotContain("ani@");
  }

  @Test
  void slowQueryIsNoOutage() {
    doThrow(failure).when(failures).ofEmails();
    runFor(300);

    assertThat(channel.requests).hasValue(0);
  }

  @Test
  void repeatedRestartsAreOneOutage() {
    for (int i = 0; i < 8; i++) {
      failFor(20);
      runFor(20);
    }

    assertThat(channel.messages)
        .singleElement()
        .asString()
        .contains("Problem: Customers' emails", "The database", "10:00 UTC")
        .doesNotContain("ani@");
  }

  @Test
  void shortOutagesPostNothing() {
    failFor(110);
    runFor(90);
    failFor(110);
    runFor(90);

    assertThat(channel.requests).hasValue(0);
  }

  @Test
  void retriesBothMessagesAfterTheWebhooksPause() {
    channel.respondsWith(429);
    failFor(200);
    assertThat(channel.requests).hasValue(1);
    channel.respondsWith(200);
    failFor(60);

    channel.respondsWith(500);
    runFor(90);
    channel.respondsWith(200);
    runFor(90);

    assertThat(channel.messages).hasSize(2).last().asString().contains("Resolved");
  }

  private void failFor(int seconds) {
    doThrow(failure).when(incidents).claim();
    runFor(seconds);
    reset(incidents);
  }

  private void runFor(int seconds) {
    for (int passed = 0; passed < seconds; passed += 5) {
      tasks.run("observeEmails", alerts::observeEmails);
      tasks.run("postNext", alerts::postNext);
      now = now.plusSeconds(5);
    }
  }
}
