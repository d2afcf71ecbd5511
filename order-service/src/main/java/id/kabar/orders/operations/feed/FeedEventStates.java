package id.kabar.orders.operations.feed;

import java.util.List;

/** The requested events that the feed lists; unknown ids are omitted. */
record FeedEventStates(List<FeedEvent> events) {}
