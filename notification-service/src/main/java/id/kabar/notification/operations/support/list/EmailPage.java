package id.kabar.notification.operations.support.list;

import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.Situation;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One page of emails, the newest first.
 *
 * @param next the parameter {@code after} of the next page; even a short page can have one
 * @param note what this page lacks, and why
 * @param rejectedReports on the first page of what needs attention
 * @param kinds the names by which the list can be filtered
 * @param storedKinds those of them that a stored email has
 */
public record EmailPage(
    List<ListedEmail> emails,
    @Nullable String next,
    @Nullable String note,
    @Nullable List<OpenReport> rejectedReports,
    List<String> kinds,
    List<String> storedKinds) {

  /**
   * One row of the list.
   *
   * @param orderId the id of its history: that of its order, or of a standalone email
   * @param at when this service received it; it stays the same when the state changes
   * @param key the shop's key of a requested email
   * @param message whether the shop has written it
   * @param subject of a message, if the caller may see it
   * @param recipient masked; null if it was erased or is not known
   * @param handled whether a person discarded it after the provider had rejected or bounced it
   * @param beforeCorrection whether its situation concerns an address that a correction has
   *     replaced
   * @param duringCorrection whether it was being sent during a correction, so that it may have gone
   *     to the address before {@code recipient}
   * @param copy whether it is the shop's copy
   * @param incomplete whether it lacks its number, key, subject and recipient, because
   *     order-service is unavailable
   */
  public record ListedEmail(
      UUID id,
      UUID orderId,
      Instant at,
      String kind,
      @Nullable String orderNumber,
      @Nullable String key,
      @Nullable String reference,
      boolean message,
      @JsonProperty("private") boolean isPrivate,
      @Nullable String subject,
      @Nullable String recipient,
      EmailState state,
      Situation situation,
      String label,
      NextActor nextActor,
      boolean needsAttention,
      boolean handled,
      boolean beforeCorrection,
      boolean duringCorrection,
      boolean copy,
      boolean ccOrBcc,
      boolean resend,
      boolean incomplete) {}
}
