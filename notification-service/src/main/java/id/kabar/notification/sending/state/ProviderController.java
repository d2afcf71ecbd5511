package id.kabar.notification.sending.state;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.notification.inbox.Backlog;
import id.kabar.notification.inbox.FailedCalls;
import id.kabar.notification.inbox.Inbox;
import id.kabar.notification.inbox.PendingEmails;
import id.kabar.notification.orderservice.OrderServiceClient;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.restore.LedgerCheckpoints;
import id.kabar.notification.restore.LedgerState;
import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.HttpStatus;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Shows the sending state, and lets operators override it and check the providers' logins. */
@RestController
@RequestMapping("/provider")
record ProviderController(
    ProviderTable table,
    SendingState sending,
    Routes routes,
    EmailProviders providers,
    Inbox inbox,
    FailedCalls failedCalls,
    LedgerCheckpoints ledger,
    OrderServiceClient orderService,
    List<LoopHealth> loops) {

  private static final Logger log = LoggerFactory.getLogger(ProviderController.class);

  /**
   * The sending state of all instances.
   *
   * @param verifyingLedger whether no email is sent, whatever the gate, until the ledger is
   *     verified
   * @param waiting emails in the inbox
   * @param oldestMillis how long the oldest of them has waited
   * @param refused waiting emails that are retried after a shared refusal
   * @param orderServiceFailure why this instance's latest request to order-service failed
   * @param failures why reconciliation, or this instance's listeners or send loop, keep failing
   * @param moreCommands whether that list is full, so that there may be older commands
   */
  record ProviderStatus(
      String provider,
      @JsonUnwrapped SendingStatus status,
      boolean paused,
      boolean givingUp,
      boolean verifyingLedger,
      long throttledMillis,
      long waiting,
      long oldestMillis,
      PendingEmails pending,
      long refused,
      @Nullable FallbackStatus fallback,
      @Nullable String orderServiceFailure,
      List<String> failures,
      @JsonProperty("orders") List<ProviderCommand> commands,
      @JsonProperty("moreOrders") boolean moreCommands) {}

  /** The fallback provider as this instance sees it. */
  record FallbackStatus(String name, boolean active, @Nullable String lastFailure) {}

  record CommandRequest(@Nullable String reason) {}

  record LoginChecks(List<LoginCheck> providers) {}

  @Operation(operationId = "getSendingStatus", summary = "Get the sending status")
  @GetMapping
  ProviderStatus status() {
    SendingStatus status = sending.refresh();
    Backlog backlog = inbox.backlog();
    boolean givingUp = routes.isGivingUp();
    boolean verifyingLedger = ledger.state() == LedgerState.UNVERIFIED;
    List<ProviderCommand> commands = table.commands();
    return new ProviderStatus(
        providers.primary().name(),
        status,
        verifyingLedger || (status.reason() != null && !givingUp),
        givingUp,
        verifyingLedger,
        status.throttled().toMillis(),
        backlog.emails(),
        backlog.oldest().toMillis(),
        inbox.pending(),
        failedCalls.refused().count(),
        providers
            .fallback()
            .map(
                each ->
                    new FallbackStatus(
                        each.name(), routes.isFallbackActive(), routes.fallbackFailure()))
            .orElse(null),
        orderService.failure().orElse(null),
        LoopHealth.failuresOf(loops),
        commands,
        commands.size() == ProviderTable.MAX_COMMANDS);
  }

  @Operation(summary = "Check the provider logins without sending")
  @PostMapping("/check")
  LoginChecks checkLogins() {
    return new LoginChecks(LoginCheck.runAll(providers));
  }

  @Operation(operationId = "pauseSending", summary = "Pause sending")
  @PostMapping("/pause")
  ProviderStatus pause(@RequestBody CommandRequest request, Principal operator) {
    return apply(ManualControl.PAUSED, request, operator);
  }

  @Operation(operationId = "resumeSending", summary = "Resume automatic sending")
  @PostMapping("/resume")
  ProviderStatus resume(@RequestBody CommandRequest request, Principal operator) {
    table.command(ManualControl.AUTOMATIC, operator.getName(), Problems.reason(request.reason()));
    sending.refresh();
    sending.retryAccount();
    return status();
  }

  @Operation(operationId = "forceSending", summary = "Send despite an outage")
  @PostMapping("/force")
  ProviderStatus force(@RequestBody CommandRequest request, Principal operator) {
    return apply(ManualControl.FORCED, request, operator);
  }

  @Operation(summary = "Count the waiting emails as possibly sent, while sending is paused")
  @PostMapping("/declare-restore")
  ProviderStatus declareRestore(Principal operator) {
    if (ledger.state() == LedgerState.RECONCILIATION_OFF) { // nothing would verify the ledger again
      throw Problems.of(
          HttpStatus.CONFLICT,
          "reconciliation-off",
          "A restore can be declared only while reconciliation is on.");
    }
    if (!table.whilePaused(ledger::declareRestore)) {
      throw Problems.of(
          HttpStatus.CONFLICT,
          "not-paused",
          "A restore can be declared only while sending is paused. Run `kabar notifications pause --reason restore`, and repeat this.");
    }
    log.info("Operator {} declared a restore", operator.getName());
    return status();
  }

  private ProviderStatus apply(ManualControl manual, CommandRequest request, Principal operator) {
    table.command(manual, operator.getName(), Problems.reason(request.reason()));
    return status();
  }
}
