package id.kabar.notification.sending.failure;

import id.kabar.notification.provider.FailureReport;
import java.util.Locale;
import java.util.UUID;

/**
 * One call to a provider.
 *
 * @param recipient a hash that tells recipients apart without keeping their addresses in memory
 * @param brandRejected whether the provider rejected a sender or reply address that only its brand
 *     has
 * @param startedAt by {@link System#nanoTime()}
 */
public record Call(
    UUID eventId,
    int recipient,
    boolean probe,
    boolean shopCopy,
    boolean brandRejected,
    long startedAt) {

  public static Call start(UUID eventId, String address, boolean probe, boolean shopCopy) {
    int recipient = address.toLowerCase(Locale.ROOT).hashCode();
    return new Call(eventId, recipient, probe, shopCopy, false, System.nanoTime());
  }

  /**
   * This call after its failure.
   *
   * @param unmasked because masking a confidential email's words may hide what the reply is about
   * @param brandSender whether its sender or reply address differs from the default brand's
   */
  public Call failedWith(FailureReport unmasked, boolean brandSender) {
    boolean rejected = brandSender && FailureClassifier.rejectsSender(unmasked);
    return new Call(eventId, recipient, probe, shopCopy, rejected, startedAt);
  }
}
