package id.kabar.orders.order.history;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.Repository;

/** The stored refunds. */
interface Refunds extends Repository<Refund, UUID> {

  Refund save(Refund refund);

  Optional<Refund> findByOrderIdAndReference(UUID orderId, String reference);

  Optional<Refund> findByOrderIdAndEventId(UUID orderId, UUID eventId);

  @NativeQuery(FollowUpSql.REFUNDS)
  List<Refund> findWithoutDetails(UUID orderId);
}
