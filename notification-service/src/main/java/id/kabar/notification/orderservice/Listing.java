package id.kabar.notification.orderservice;

import static java.nio.charset.StandardCharsets.UTF_8;

import id.kabar.notification.event.ParsedEvent;
import id.kabar.notification.event.StoredEvent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What {@link CorrectedOrders#lookUp} has found. Pass only ids that were looked up. */
public final class Listing {

  private final Map<UUID, ListEntry> stored;

  /** Has what a failover has just removed from the table, and what was added since the query. */
  private final RecentEntries recent;

  Listing(Map<UUID, ListEntry> stored, RecentEntries recent) {
    this.stored = stored;
    this.recent = recent;
  }

  /** The id under which an order's number is listed, or the id of an order without a number. */
  public static UUID keyOf(String numberOrId) {
    return UUID.nameUUIDFromBytes(("order:" + numberOrId).getBytes(UTF_8));
  }

  /** The ids under which a correction or an erasure that concerns this email may be listed. */
  public static List<UUID> idsOf(ParsedEvent event) {
    return Stream.of(
            event.envelope().orderId(),
            event.envelope().eventId(),
            event.original(),
            event.fields().uuid("emailId"),
            keyOf(event.order()))
        .filter(Objects::nonNull)
        .toList();
  }

  /** The id under which a requested email is listed if it was erased without its order. */
  public static @Nullable UUID emailIdOf(byte @Nullable [] payload) {
    return StoredEvent.of(payload).uuid("emailId");
  }

  /** Whether any of them was corrected or erased. */
  public boolean isListed(@Nullable UUID... ids) {
    return entries(ids).findAny().isPresent();
  }

  /** Whether any of them was erased. */
  public boolean isErased(@Nullable UUID... ids) {
    return entries(ids).anyMatch(ListEntry::erased);
  }

  private Stream<ListEntry> entries(@Nullable UUID[] ids) {
    return Arrays.stream(ids)
        .filter(Objects::nonNull)
        .flatMap(id -> Stream.of(stored.get(id), recent.get(id)))
        .filter(Objects::nonNull);
  }
}
