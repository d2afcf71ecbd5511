package id.kabar.notification.sending.failure;

import id.kabar.notification.event.Addresses;
import id.kabar.notification.inbox.FailedCall;
import id.kabar.notification.inbox.FailedCall.Sharing;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.Meaning;
import id.kabar.notification.provider.Stage;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;

/**
 * One call to a provider.
 *
 * @param recipient a hash that tells recipients apart without keeping their addresses in memory
 * @param domain the same for the recipient's domain
 * @param startedAt by {@link System#nanoTime()}
 */
public record Call(
    UUID eventId, int recipient, int domain, boolean probe, boolean shopCopy, long startedAt) {

  public static Call start(UUID eventId, String address, boolean probe, boolean shopCopy) {
    String to = address.toLowerCase(Locale.ROOT);
    int domain = to.substring(to.lastIndexOf('@') + 1).hashCode();
    return new Call(eventId, Addresses.hash(address), domain, probe, shopCopy, System.nanoTime());
  }

  /** What all instances need to know of a failure; empty if the provider had no part in it. */
  public Optional<FailedCall> evidenceOf(Diagnosis diagnosis) {
    if (diagnosis.kind() == FailureKind.BUSY || diagnosis.report().stage() == Stage.PREPARE) {
      return Optional.empty();
    }
    Sharing sharing = diagnosis.sharing();
    boolean blamesRecipient =
        diagnosis.reply().blames(Meaning.Blame.RECIPIENT) && !diagnosis.concernsConnection();
    // The same deferral of several domains is the relay's own DNS.
    boolean byDomain = diagnosis.reply().names(Meaning.DOMAIN_UNKNOWN);
    boolean compared = diagnosis.isHttp() ? diagnosis.isUnexplained() : sharing != Sharing.NEVER;
    return Optional.of(
        new FailedCall(
            eventId,
            shopCopy ? null : (short) recipient,
            blamesRecipient,
            compared ? diagnosis.signature().hash() : null,
            shopCopy ? null : (short) (byDomain ? domain : recipient),
            sharing));
  }

  @Override
  public String toString() {
    return "Call[" + eventId + "]";
  }
}
