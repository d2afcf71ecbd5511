package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.notification.orderservice.CorrectedOrderTasks.FormerAddress;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A response of order-service's {@code GET /corrected-orders}. */
@JsonIgnoreProperties(ignoreUnknown = true)
record ListPage(
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> orderIds,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> eventIds,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> erasedOrderIds,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<UUID> erasedEventIds,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<AddressState> addresses,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> failedCorrections,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<FormerAddress> erasedFormerAddresses,
    @Nullable Boolean recovering,
    @Nullable Instant restoredAt,
    @Nullable Boolean more,
    @JsonSetter(nulls = Nulls.FAIL) UUID nextCursor,
    @Nullable Boolean unknownCursor) {

  List<ListEntry> entries() {
    return Stream.of(
            erasedOrderIds.stream().map(id -> ListEntry.of(id, true)),
            erasedEventIds.stream().map(id -> ListEntry.of(id, true)),
            orderIds.stream().map(id -> ListEntry.of(id, false)),
            eventIds.stream().map(id -> ListEntry.of(id, false)),
            addresses.stream().map(ListEntry::of),
            failedCorrections.stream().map(it -> ListEntry.of(Listing.keyOf(it), false)))
        .flatMap(Function.identity())
        .toList();
  }
}
