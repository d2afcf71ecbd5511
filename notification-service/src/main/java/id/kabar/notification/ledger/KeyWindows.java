package id.kabar.notification.ledger;

import id.kabar.notification.event.Rows;
import id.kabar.notification.provider.EmailProviders;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Makes the providers' idempotency key windows available to SQL. */
public final class KeyWindows {

  private KeyWindows() {}

  /**
   * Returns a JSON object from provider identity to the interval within which an attempt can be
   * safely repeated. The empty name stands for attempts of version 0.1.0.
   */
  public static String of(EmailProviders providers) {
    Map<String, Duration> windows = new HashMap<>();
    windows.put("", providers.primary().keyWindow());
    providers.all().forEach(each -> windows.put(each.identity(), each.keyWindow()));
    windows.replaceAll((_, window) -> window.minus(providers.claimLifetime()));
    return Rows.of(windows);
  }
}
