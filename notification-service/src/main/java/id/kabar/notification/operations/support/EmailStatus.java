package id.kabar.notification.operations.support;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonProperty;
import id.kabar.notification.deadletter.DeadLetter;
import id.kabar.notification.deadletter.NextActor;
import id.kabar.notification.operations.support.deadletters.DeadLetterSummaries;
import id.kabar.notification.operations.support.list.Labels;
import id.kabar.notification.orderservice.AttachmentSummary;
import id.kabar.notification.orderservice.OrderDirectory.EmailRecipient;
import id.kabar.notification.recovery.deliveryreports.BounceSources;
import id.kabar.notification.status.EmailFacts;
import id.kabar.notification.status.EmailState;
import id.kabar.notification.status.Progress;
import id.kabar.notification.status.Situation;
import id.kabar.notification.status.StoredEmail;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One email of a history.
 *
 * @param id null for a payment that version 0.1.0 recorded and this service has no record of
 * @param kind such as {@code receipt}
 * @param key the shop's key of a requested email
 * @param message whether the shop has written it
 * @param subject of a message, if the caller may see it
 * @param otherRecipient the address that it was requested for, if that is not the order's
 *     customer's
 * @param attachments the files that came with its request
 * @param secret whether it has no preview and no resend, and lists no files
 * @param isPrivate whether it has no preview, lists no files and goes to no other address
 * @param dataExpiredAt when its personal data expired; it then has no preview and no resend
 * @param at when it reached this state
 * @param nextAttemptAt when it is retried automatically, if that is known
 * @param deadLetter the id of its dead letter, if it has one
 * @param resendOf the email that it repeats
 * @param copyOf for the shop's copy: the customer's email
 * @param redirected whether it is a resend to a one-off address
 * @param resentTo for a resend: its masked recipient, unless that was erased, has expired, or is
 *     not known after a correction
 * @param waitsFor null if nothing more is going to happen
 * @param label the situation in a few plain words
 * @param handled whether a person discarded it after the provider had rejected or bounced it
 * @param beforeCorrection whether its situation concerns an address that a correction has replaced
 * @param duringCorrection whether it was being sent during a correction, so that it may have gone
 *     to either address
 * @param mayHaveArrived whether the provider may have accepted it, although none of its attempts is
 *     recorded as sent, or a bounce may concern only one of its two copies
 * @param summary one plain sentence
 * @param until when the wait in the summary ends, if that is known
 * @param actions what support staff can do, the most suitable first
 * @param replacedBy the resend that has taken its place
 * @param messageId what to search a mail server's log for; like rowAt, only for an unknown outcome
 * @param rowAt the time of its row in the shop's outbox
 */
record EmailStatus(
    @Nullable UUID id,
    String kind,
    @Nullable String key,
    boolean message,
    @Nullable String subject,
    boolean ccOrBcc,
    @Nullable String otherRecipient,
    List<AttachmentSummary> attachments,
    boolean secret,
    @JsonProperty("private") boolean isPrivate,
    @Nullable Instant expiresAt,
    @Nullable Instant dataExpiredAt,
    EmailState state,
    Instant at,
    @Nullable Instant nextAttemptAt,
    @Nullable Long deadLetter,
    @Nullable UUID resendOf,
    @Nullable UUID copyOf,
    boolean redirected,
    @Nullable String resentTo,
    @Nullable String waitsFor,
    Situation situation,
    String label,
    NextActor nextActor,
    boolean needsAttention,
    boolean handled,
    boolean beforeCorrection,
    boolean duringCorrection,
    boolean mayHaveArrived,
    String summary,
    @Nullable Instant until,
    List<EmailAction> actions,
    @Nullable UUID replacedBy,
    @Nullable String messageId,
    @Nullable Instant rowAt) {

  static EmailStatus of(
      EmailFacts email,
      EmailOrigins origins,
      DeadLetterSummaries summaries,
      Previews previews,
      BounceSources bounces,
      boolean subjects) {
    StoredEmail stored = email.stored();
    EmailOrigins.Origin origin =
        stored == null
            ? origins.of(requireNonNull(email.event()))
            : origins.of(stored.eventId(), stored.type());
    Progress now = email.progress();
    Situation situation = email.situation();
    Advice advice =
        Advice.of(
            email, previews.isAvailable(email), stored != null && bounces.cover(stored.provider()));
    var message = origins.messageOf(email.event());
    var unknown = email.openDeadLetter().filter(_ -> situation == Situation.OUTCOME_UNKNOWN);
    return new EmailStatus(
        email.id(),
        origin.kind(),
        origin.key(),
        email.isMessage(),
        message.filter(_ -> subjects).map(EmailRecipient::shownSubject).orElse(null),
        !email.isCopy() && message.map(EmailRecipient::ccOrBcc).orElse(false),
        origin.otherRecipient(),
        origin.attachments(),
        email.isSecret(),
        email.isPrivate(),
        email.expiresAt(),
        email.dataExpiredAt(),
        now.state(),
        now.at(),
        now.until(),
        stored == null
            ? null
            : email.records().deadLetterOf(stored.eventId()).map(DeadLetter::id).orElse(null),
        stored == null ? null : stored.originalId(),
        stored == null ? null : stored.copyOf(),
        email.isRedirected(),
        email.resentTo(),
        Waits.of(email),
        situation,
        Labels.of(situation),
        email.nextActor(),
        email.nextActor() == NextActor.PERSON,
        email.discardedRejection().isPresent(),
        email.destination().isBeforeCorrection(email.situation()),
        email.destination().isDuringCorrection(email.situation()),
        email.risksDuplicate(),
        advice.summary(),
        now.until() == null || now.until().isBefore(email.readAt()) ? null : now.until(),
        advice.actions(),
        email.replacement().map(StoredEmail::eventId).orElse(null),
        unknown.map(summaries::messageId).orElse(null),
        unknown.map(DeadLetter::rowAt).orElse(null));
  }
}
