package id.kabar.notification.inbox;

import java.util.List;

/**
 * The result of enqueuing a batch.
 *
 * @param added how many of its emails were new
 * @param claimed those that the caller may send at once
 */
public record Enqueued(int added, List<ClaimedEmail> claimed) {}
