package id.kabar.notification.orderservice;

import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One query of {@link CorrectedOrders} for the ids of several emails. The first email that needs it
 * runs it. It is repeated whenever the list has changed, because a {@link Listing} knows only a
 * limited number of later entries.
 */
public final class SharedLookup {

  private final List<UUID> ids;
  private @Nullable Listing listing;
  private long queriedAtVersion;
  private boolean failed;

  public SharedLookup(List<UUID> ids) {
    this.ids = ids;
  }

  /**
   * Returns a listing that is no older than this version of the list. After a failure, each email
   * runs its own query, so that they do not wait for the database's timeout in turn.
   */
  Listing asOf(long version, Function<Stream<UUID>, Listing> query) {
    synchronized (this) {
      if (!failed) {
        if (listing == null || queriedAtVersion < version) {
          failed = true; // unless the query returns
          listing = query.apply(ids.stream());
          failed = false;
          queriedAtVersion = version;
        }
        return listing;
      }
    }
    return query.apply(ids.stream());
  }
}
