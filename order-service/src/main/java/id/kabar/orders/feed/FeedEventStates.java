package id.kabar.orders.feed;

import java.util.List;

/** The requested events that the feed lists; unknown ids are omitted. */
record FeedEventStates(List<FeedEvent> events) {}
