package id.kabar.notification.inbox;

import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What is stored of a failed call, to compare it with others. The hashes have too few bits to
 * reveal an address or a reply.
 *
 * @param recipient a hash of the address; null for the shop's copy, which is no evidence
 * @param signature a hash of the reply; null if the reply explains the failure
 * @param witness a hash of the address, or of its domain if different domains must share the reply
 */
public record FailedCall(
    UUID eventId,
    @Nullable Short recipient,
    boolean blamesRecipient,
    @Nullable Integer signature,
    @Nullable Short witness,
    Sharing sharing) {

  /** When the same reply to several recipients may be a limit of the server. */
  public enum Sharing {
    NEVER,
    /** Only if no email was accepted in between, because the reply suggests another cause. */
    IN_A_ROW,
    /** Under a rolling limit, some emails are accepted in between. */
    ALWAYS
  }
}
