package id.kabar.notification.restore;

import id.kabar.notification.event.Rows;
import id.kabar.notification.provider.EmailProviders;
import id.kabar.notification.provider.SelectedProvider;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Makes the providers' idempotency key windows available to SQL. */
public final class KeyWindows {

  private KeyWindows() {}

  /**
   * Returns the argument of {@code idempotency_key_is_valid}. Each window is shortened by the
   * lifetime of a claim, because the key must stay valid until the repeated call ends.
   */
  public static String of(EmailProviders providers) {
    Map<String, SelectedProvider> byIdentity = new HashMap<>();
    byIdentity.put("", providers.primary());
    providers.all().forEach(each -> byIdentity.put(each.identity(), each));
    Map<String, Duration> windows = new HashMap<>();
    byIdentity.forEach(
        (identity, provider) -> {
          if (provider.supportsIdempotencyKeys()) {
            windows.put(identity, provider.keyWindow().minus(providers.claimLifetime()));
          }
        });
    return Rows.of(windows);
  }
}
