package id.kabar.notification.sending.failure;

import id.kabar.notification.inbox.FailedCall;
import id.kabar.notification.inbox.FailedCall.Sharing;
import id.kabar.notification.provider.FailureKind;
import id.kabar.notification.provider.FailureReport;
import id.kabar.notification.provider.Meaning;
import id.kabar.notification.provider.Reply;
import id.kabar.notification.provider.Stage;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One call to a provider.
 *
 * @param recipient a hash that tells recipients apart without keeping their addresses in memory
 * @param domain the same for the recipient's domain
 * @param startedAt by {@link System#nanoTime()}
 * @param unmasked its failure before a confidential email's words were masked, which may hide what
 *     the reply is about. It must be neither stored nor logged.
 * @param brandRejected whether a sender or reply address that only its brand has was rejected
 * @param sharedFor how long its email has been marked; null unless it failed with a shared refusal
 */
public record Call(
    UUID eventId,
    int recipient,
    int domain,
    boolean probe,
    boolean shopCopy,
    long startedAt,
    @Nullable FailureReport unmasked,
    boolean brandRejected,
    @Nullable Duration sharedFor) {

  public static Call start(UUID eventId, String address, boolean probe, boolean shopCopy) {
    String to = address.toLowerCase(Locale.ROOT);
    int domain = to.substring(to.lastIndexOf('@') + 1).hashCode();
    return new Call(
        eventId, to.hashCode(), domain, probe, shopCopy, System.nanoTime(), null, false, null);
  }

  /** This call after its failure. */
  public Call failedWith(FailureReport report, boolean brandRejected, @Nullable Duration shared) {
    return new Call(
        eventId, recipient, domain, probe, shopCopy, startedAt, report, brandRejected, shared);
  }

  /** What all instances need to know of a failure; empty if the provider had no part in it. */
  public Optional<FailedCall> evidenceOf(FailureReport report, boolean brandRejected) {
    FailureKind kind = FailureClassifier.classify(report);
    if (kind == FailureKind.BUSY || report.stage() == Stage.PREPARE) {
      return Optional.empty();
    }
    Reply reply = FailureClassifier.read(report);
    Sharing sharing = brandRejected ? Sharing.NEVER : FailureClassifier.sharingOf(report);
    boolean blamesRecipient =
        reply.blames(Meaning.Blame.RECIPIENT) && !FailureClassifier.concernsConnection(report);
    // The same deferral of several domains is the relay's own DNS.
    boolean byDomain = reply.names(Meaning.DOMAIN_UNKNOWN);

    boolean compared =
        report.stage() == Stage.HTTP_REQUEST
            ? FailureClassifier.isUnexplained(report)
            : sharing != Sharing.NEVER;
    return Optional.of(
        new FailedCall(
            eventId,
            shopCopy ? null : (short) recipient,
            blamesRecipient,
            compared ? FailureDetector.signature(report.masked()).hashCode() : null,
            shopCopy ? null : (short) (byDomain ? domain : recipient),
            sharing));
  }

  /** Whether the email was already marked before this call. */
  boolean repeatsSharedRefusal() {
    return sharedFor != null && !sharedFor.isZero();
  }

  @Override
  public String toString() {
    return "Call[" + eventId + "]";
  }
}
