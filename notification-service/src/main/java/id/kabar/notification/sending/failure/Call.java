package id.kabar.notification.sending.failure;

import java.util.Locale;
import java.util.UUID;

/**
 * One call to a provider.
 *
 * @param recipient a hash that tells recipients apart without keeping their addresses in memory
 * @param brandSender whether its sender or reply address differs from the default brand's
 * @param startedAt by {@link System#nanoTime()}
 */
public record Call(
    UUID eventId,
    int recipient,
    boolean probe,
    boolean shopCopy,
    boolean brandSender,
    long startedAt) {

  public static Call start(UUID eventId, String address, boolean probe, boolean shopCopy) {
    int recipient = address.toLowerCase(Locale.ROOT).hashCode();
    return new Call(eventId, recipient, probe, shopCopy, false, System.nanoTime());
  }

  public Call withBrandSender(boolean value) {
    return new Call(eventId, recipient, probe, shopCopy, value, startedAt);
  }
}
