package id.kabar.orders.order.history;

import java.util.List;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/** The stored cancellations of paid orders. */
interface PaidCancellations extends Repository<PaidCancellation, UUID> {

  PaidCancellation save(PaidCancellation cancellation);

  List<PaidCancellation> findByOrderId(UUID orderId);
}
