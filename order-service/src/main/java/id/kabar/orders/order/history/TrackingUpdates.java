package id.kabar.orders.order.history;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.Repository;

/** The stored tracking updates. */
interface TrackingUpdates extends Repository<TrackingUpdate, UUID> {

  TrackingUpdate save(TrackingUpdate update);

  Optional<TrackingUpdate> findByOrderIdAndReference(UUID orderId, String reference);

  Optional<TrackingUpdate> findByOrderIdAndEventId(UUID orderId, UUID eventId);

  @NativeQuery(FollowUpSql.TRACKING_UPDATES)
  List<TrackingUpdate> findWithoutDetails(UUID orderId);
}
