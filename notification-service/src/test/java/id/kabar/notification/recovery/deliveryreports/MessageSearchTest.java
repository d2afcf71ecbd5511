package id.kabar.notification.recovery.deliveryreports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.store.QueueStatements;
import id.kabar.support.tasks.PeriodicTasks;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class MessageSearchTest {

  private final QueueStatements statements = mock();
  private final SelectedProvider provider = mock();
  private Duration now = Duration.ZERO;
  private final PeriodicTasks tasks = new PeriodicTasks(() -> now.toNanos());

  @Test
  void rejectedSearchIsListedUntilNoSearchIsScheduled() {
    failTwiceWith(403);
    assertThat(tasks.failing().toString()).contains("HTTP 403").doesNotContain("ani@");

    search(List.of(), /* scheduled= */ true);
    assertThat(tasks.failing()).hasSize(1);

    search(List.of(), /* scheduled= */ false);
    assertThat(tasks.failing()).isEmpty();
  }

  @Test
  void outageOfTheProviderIsNotListed() {
    failTwiceWith(503);

    assertThat(tasks.failing()).isEmpty();
  }

  private void failTwiceWith(int status) {
    when(provider.supportsLookup()).thenReturn(true);
    when(provider.findMessageId(any()))
        .thenThrow(new EmailNotSent(FailureReport.http(status, null, "not for ani@example.com")));
    search(List.of(UUID.randomUUID()), true);
    search(List.of(), true);
    search(List.of(UUID.randomUUID()), true);
  }

  private void search(List<UUID> due, boolean scheduled) {
    doReturn(due, List.of(scheduled)).when(statements).query(anyString(), any(), any());
    EmailProviders providers = mock();
    when(providers.all()).thenReturn(List.of(provider));
    now = now.plusMinutes(1);
    tasks.run(
        "search", new MessageSearch(statements, providers, mock(), Clock.systemUTC())::searchDue);
  }
}
