package id.kabar.notification.sending.state;

import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import id.kabar.notification.settings.EmailSettings;
import id.kabar.operators.diagnostics.Diagnostic;
import id.kabar.operators.diagnostics.Finding;
import id.kabar.operators.diagnostics.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Reports provider logins and the sending state to {@code kabar doctor}. */
@Component
record ProviderDiagnostic(
    EmailProviders providers, SendingState sending, EmailSettings settings, List<LoopHealth> loops)
    implements Diagnostic {

  /** Below the 20 s of a whole diagnostic, whose timeout would name no setting. */
  private static final Duration LOGIN_LIMIT = Duration.ofSeconds(18);

  @Override
  public String name() {
    return "provider";
  }

  @Override
  public List<Finding> run() {
    List<Finding> findings = new ArrayList<>();
    LoginCheck.runAll(providers, LOGIN_LIMIT).forEach(check -> findings.add(login(check)));
    providers.all().forEach(provider -> limitsForMessages(provider).ifPresent(findings::add));
    Finding state = state(sending.refresh());
    // Other checks report the loops' failures.
    if (state.severity() != Severity.OK || LoopHealth.failuresOf(loops).isEmpty()) {
      findings.add(state);
    }
    if (settings.redirectTo() != null) {
      findings.add(
          Finding.warning(
              "Every email is redirected to " + settings.redirectTo() + "; customers receive none",
              "Unless this is a staging system, remove EMAIL_REDIRECT_TO."));
    }
    return findings;
  }

  private static Finding login(LoginCheck check) {
    String message = check.name() + ": " + check.detail();
    return switch (check.result()) {
      case OK -> Finding.ok(message);
      case UNSUPPORTED -> Finding.warning(message, "Run kabar email test --to ADDRESS.");
      case FAILED ->
          Finding.error(
              message,
              "Check "
                  + Objects.requireNonNullElse(check.settings(), "the provider's settings")
                  + ".");
    };
  }

  /** Not a warning, because the shop may send no messages. */
  private Optional<Finding> limitsForMessages(SelectedProvider provider) {
    List<String> limits = new ArrayList<>();
    if (!provider.supportsBrands()) {
      limits.add("its own sender name or Reply-To (EmailProvider.supportsBrands)");
    }
    if (!provider.supportsInlineAttachments()) {
      limits.add("a cid: image (EmailProvider.supportsInlineAttachments)");
    }
    String result =
        provider.equals(providers.primary())
            ? "such messages would become dead letters"
            : "in an outage, all messages would wait for " + providers.primary().name();
    return limits.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Finding.ok(
                provider.name()
                    + " cannot send a shop's own message with "
                    + String.join(" or ", limits)
                    + "; "
                    + result));
  }

  private Finding state(SendingStatus status) {
    String which = sending.needsFallback() ? " through " + providers.primary().name() : "";
    String suspended = "Sending" + which + " is suspended: " + status.describe();
    return switch (status.reason()) {
      case null ->
          status.forced()
              ? Finding.warning(
                  "Sending is forced by " + status.manualBy(),
                  "Run kabar notifications resume --reason TEXT.")
              : Finding.ok("Sending is active");
      case MANUAL -> Finding.warning(suspended, SendingStatus.HOW_TO_RESUME);
      case REFUSED ->
          Finding.error(
              suspended,
              "Fix the account or the setting; sending then resumes automatically. kabar email test --to ADDRESS may name the setting more precisely.");
      case OUTAGE ->
          Finding.error(suspended, "Check the provider's status and the network path to it.");
      case THROTTLED ->
          Finding.warning(
              suspended,
              "Raise the limit at the provider, or set email.rate-limit or email.fallback-provider.");
    };
  }
}
