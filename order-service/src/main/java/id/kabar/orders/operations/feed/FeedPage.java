package id.kabar.orders.operations.feed;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the feed.
 *
 * @param next the value of {@code after} for the next request
 * @param hasMore whether to request the next page immediately
 * @param expired present if events after the requested position are no longer in the feed
 */
record FeedPage(
    List<FeedEvent> events,
    long next,
    boolean hasMore,
    @JsonInclude(Include.NON_NULL) @Nullable Expired expired) {

  /** A period, inclusive, in which all those events occurred. */
  record Expired(Instant from, Instant to) {}
}
