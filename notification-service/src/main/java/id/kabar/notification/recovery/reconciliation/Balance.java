package id.kabar.notification.recovery.reconciliation;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The events of a period by outcome: {@code expected = sent + waiting + deadLetters + notSent +
 * missing}.
 *
 * @param from inclusive; null for no lower bound
 * @param to exclusive; null for no upper bound
 * @param waiting {@code unpublished + unread + queued}
 * @param notSent closed without a recorded send: {@code discarded + erased }
 * @param discarded by an operator or at its expiry, also after an unknown outcome
 * @param recovered events that were missing and are now counted under another outcome
 */
record Balance(
    @Nullable Instant from,
    @Nullable Instant to,
    long expected,
    long sent,
    long waiting,
    long deadLetters,
    long notSent,
    long missing,
    long unpublished,
    long unread,
    long queued,
    long discarded,
    long erased,
    long recovered) {}
