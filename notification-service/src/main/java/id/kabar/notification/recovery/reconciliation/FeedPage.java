package id.kabar.notification.recovery.reconciliation;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of order-service's feed, with the cursor for the next one.
 *
 * @param expired null unless the feed has deleted events after the requested cursor
 */
record FeedPage(List<FeedEvent> events, long next, boolean hasMore, @Nullable Gap expired) {}
