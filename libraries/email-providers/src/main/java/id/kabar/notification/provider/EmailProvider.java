package id.kabar.notification.provider;

import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * The protocol of one email provider. Implementations are lazy, thread-safe beans; {@code
 * email.provider} and {@code email.fallback-provider} select them by bean name.
 */
public interface EmailProvider {

  /**
   * Submits an email with exactly one request.
   *
   * @param key the event id, which is the same for every attempt at the same email
   * @return the provider's message id; empty if it accepted the email without returning one
   * @throws EmailNotSent unless the provider confirmed that it accepted the email
   */
  String send(UUID key, Email email);

  /**
   * The method that Kabar calls. Override it to begin the handover later, so that a crash leaves
   * fewer unknown outcomes.
   */
  default String send(UUID key, Email email, Handover handover) {
    handover.begin();
    return send(key, email);
  }

  /**
   * Whether {@code send} delivers {@link Email#attachments}. Otherwise, an email that has any
   * becomes a dead letter.
   */
  default boolean supportsAttachments() {
    return false;
  }

  /**
   * Whether {@code send} delivers a file with an {@link Attachment#contentId} so that the HTML can
   * show it by {@code cid:}. Otherwise, an email that has one becomes a dead letter.
   */
  default boolean supportsInlineAttachments() {
    return false;
  }

  /**
   * Whether {@code send} uses the name and address in {@link Email#from} and {@link Email#replyTo}.
   * Otherwise, an email with a brand's sender becomes a dead letter.
   */
  default boolean supportsBrands() {
    return false;
  }

  /**
   * Whether {@code send} turns this header of a MIME message into a field of its request. The
   * header is then in {@link Email#instructions}, and not in {@link Email#headers}.
   */
  default boolean hasFieldFor(String header) {
    return false;
  }

  /** Whether repeated calls with the same key result in one email. */
  default boolean supportsIdempotencyKeys() {
    return false;
  }

  /**
   * The server that stores the idempotency keys, usually its host name. An unknown outcome is not
   * repeated after this value has changed.
   */
  default String idempotencyScope() {
    return "default";
  }

  /** How many calls may currently run at once. Read before every call, so it must not block. */
  default int concurrencyLimit() {
    return Integer.MAX_VALUE;
  }

  /**
   * When a call is interrupted; empty for {@code email.timeout}. Read once at startup. Attachments
   * and large bodies extend it.
   */
  default Optional<Duration> maxCallTime() {
    return Optional.empty();
  }

  /**
   * Connects and authenticates without sending an email.
   *
   * @return a description of what was verified; empty if the provider has no such check
   * @throws EmailNotSent if the check failed
   */
  default Optional<String> checkLogin() {
    return Optional.empty();
  }

  /** Whether {@link #findMessageId} is implemented. */
  default boolean supportsLookup() {
    return false;
  }

  /**
   * Searches the provider's records for an accepted email.
   *
   * @return its message id; empty does not prove that the email was not accepted
   * @throws EmailNotSent if the search failed
   */
  default Optional<String> findMessageId(UUID key) {
    return Optional.empty();
  }
}
