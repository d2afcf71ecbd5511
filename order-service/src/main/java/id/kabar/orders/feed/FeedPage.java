package id.kabar.orders.feed;

import java.util.List;

/**
 * A page of the feed.
 *
 * @param next the value of {@code after} for the next request
 * @param hasMore whether to request the next page immediately
 */
record FeedPage(List<FeedEvent> events, long next, boolean hasMore) {}
