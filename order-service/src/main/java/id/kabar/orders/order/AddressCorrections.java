package id.kabar.orders.order;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.Repository;

/** The stored corrections. */
interface AddressCorrections extends Repository<AddressCorrection, Long> {

  AddressCorrection save(AddressCorrection correction);

  List<AddressCorrection> findByOrderIdOrderById(UUID orderId);

  @NativeQuery(OrderSql.CORRECTED_SINCE)
  List<UUID> findOrdersCorrectedSince(Instant since);
}
