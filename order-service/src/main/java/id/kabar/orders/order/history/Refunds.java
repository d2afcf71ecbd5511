package id.kabar.orders.order.history;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/** The stored refunds. */
interface Refunds extends Repository<Refund, UUID> {

  Refund save(Refund refund);

  Optional<Refund> findByOrderIdAndReference(UUID orderId, String reference);

  List<Refund> findByOrderId(UUID orderId);
}
