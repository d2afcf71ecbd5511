package id.kabar.notification.sending.state;

import static id.kabar.notification.sending.GivenEmails.provider;
import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProvider;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.provider.Stage;
import id.kabar.notification.settings.GivenSettings;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class ProviderDiagnosticTest {

  @Test
  void namesWhatAProviderOrFallbackLacksForMessagesWithoutAWarning() {
    List<Finding> findings =
        run(provider("old", true, false, false), provider("second", true, false, true));

    assertThat(findings).extracting(Finding::severity).containsOnly(Severity.OK);
    assertThat(findings)
        .extracting(Finding::message)
        .filteredOn(message -> message.contains("message"))
        .satisfiesExactly(
            primary ->
                assertThat(primary)
                    .contains("old", "supportsBrands", "supportsInlineAttachments", "dead letters"),
            fallback ->
                assertThat(fallback)
                    .contains("second", "supportsInlineAttachments", "wait")
                    .doesNotContain("supportsBrands"));
  }

  @Test
  void namesNoProviderThatCanSendEveryMessage() {
    assertThat(run(provider("new", true, true, true)))
        .noneMatch(finding -> finding.message().contains("message"));
  }

  @Test
  void sendingIsNotCalledActiveWhileALoopFails() {
    SelectedProvider provider = provider("new", true, true, true);

    assertThat(run(provider)).contains(Finding.ok("Sending is active"));
    assertThat(run(SendingStatus.ACTIVE, () -> List.of("permission denied"), provider))
        .doesNotContain(Finding.ok("Sending is active"));
  }

  @Test
  void pauseOfARestoreIsEndedByThatRestore() {
    String operator = "the restore of 2026-12-02T00:00:00Z";
    var paused =
        new SendingStatus(
            SendingMode.SUSPENDED,
            SuspensionReason.MANUAL,
            null,
            null,
            false,
            null,
            null,
            ManualControl.PAUSED,
            operator,
            "a reason",
            Duration.ZERO);

    Finding finding = run(paused, List::of, provider("new", true, true, true)).getLast();

    assertThat(finding.message()).contains(operator);
    assertThat(finding.fix())
        .containsSubsequence(
            "If a restore",
            "restore FILE --continue",
            "one server",
            "reconcile --finish-restore",
            "own database servers",
            "Otherwise",
            "notifications resume");
  }

  @Test
  void loginToASilentServerEndsEarlyWithItsAdvice() {
    EmailProvider silent = mock();
    when(silent.checkLogin())
        .then(
            _ -> {
              while (!Thread.currentThread().isInterrupted()) {
                LockSupport.park();
              }
              throw new EmailNotSent(
                  FailureReport.noResponse(Stage.CONNECT, "closed"), "the protocol");
            });
    EmailProviders providers = mock();
    when(providers.all())
        .thenReturn(
            List.of(new SelectedProvider("smtp", silent, Duration.ofSeconds(10), Duration.ZERO)));

    LoginCheck check = LoginCheck.runAll(providers, Duration.ofMillis(20)).getFirst();

    assertThat(check.detail()).contains("within 20 ms");
    assertThat(check.settings()).isEqualTo("the protocol");
  }

  private static List<Finding> run(SelectedProvider... all) {
    return run(SendingStatus.ACTIVE, List::of, all);
  }

  private static List<Finding> run(SendingStatus status, LoopHealth loop, SelectedProvider... all) {
    EmailProviders providers = mock();
    when(providers.primary()).thenReturn(all[0]);
    when(providers.all()).thenReturn(List.of(all));
    SendingState sending = mock();
    when(sending.refresh()).thenReturn(status);
    return new ProviderDiagnostic(providers, sending, GivenSettings.email(), List.of(loop)).run();
  }
}
