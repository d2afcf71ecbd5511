package id.kabar.notification.reconciliation;

import java.util.List;

/** A page of order-service's feed, with the cursor for the next one. */
record FeedPage(List<FeedEvent> events, long next, boolean hasMore) {}
