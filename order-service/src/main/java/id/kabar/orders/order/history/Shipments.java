package id.kabar.orders.order.history;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.Repository;

/** The stored shipments. */
interface Shipments extends Repository<Shipment, UUID> {

  Shipment save(Shipment shipment);

  Optional<Shipment> findByOrderIdAndReference(UUID orderId, String reference);

  Optional<Shipment> findByOrderIdAndEventId(UUID orderId, UUID eventId);

  @NativeQuery(FollowUpSql.SHIPMENTS)
  List<Shipment> findWithoutDetails(UUID orderId);
}
