package id.kabar.notification.sending.state;

import id.kabar.notification.provider.EmailNotSent;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The result of logging in to a provider without sending an email.
 *
 * @param settings the settings to check if the login failed
 */
record LoginCheck(
    String name,
    Role role,
    Verdict result,
    String detail,
    @Nullable String settings,
    boolean idempotencyKeys) {

  enum Role {
    PRIMARY,
    FALLBACK
  }

  enum Verdict {
    OK,
    FAILED,
    UNSUPPORTED
  }

  static List<LoginCheck> runAll(EmailProviders providers) {
    return runAll(providers, ChronoUnit.FOREVER.getDuration());
  }

  static List<LoginCheck> runAll(EmailProviders providers, Duration limit) {
    return providers.all().stream()
        .map(
            each ->
                run(each, each.equals(providers.primary()) ? Role.PRIMARY : Role.FALLBACK, limit))
        .toList();
  }

  private static LoginCheck run(SelectedProvider provider, Role role, Duration limit) {
    boolean keys = provider.supportsIdempotencyKeys();
    try {
      Optional<String> verified = provider.checkLogin(limit);
      return new LoginCheck(
          provider.name(),
          role,
          verified.isPresent() ? Verdict.OK : Verdict.UNSUPPORTED,
          verified.orElse("The login cannot be checked without sending an email"),
          null,
          keys);
    } catch (EmailNotSent e) {
      return new LoginCheck(
          provider.name(), role, Verdict.FAILED, e.report().masked(), e.whatToCheck(), keys);
    }
  }
}
