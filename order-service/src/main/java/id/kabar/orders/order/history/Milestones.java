package id.kabar.orders.order.history;

import java.util.List;
import java.util.UUID;
import org.springframework.data.repository.Repository;

/** The stored milestones. */
interface Milestones extends Repository<Milestone, UUID> {

  Milestone save(Milestone milestone);

  List<Milestone> findByOrderId(UUID orderId);
}
