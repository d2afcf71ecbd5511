package id.kabar.orders.order.history;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/** The stored shipments. */
interface Shipments extends Repository<Shipment, UUID> {

  Shipment save(Shipment shipment);

  Optional<Shipment> findByOrderIdAndReference(UUID orderId, String reference);

  List<Shipment> findByOrderId(UUID orderId);
}
