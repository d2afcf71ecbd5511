package id.kabar.orders.order.correction;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.Repository;

/** The stored corrections. */
interface AddressCorrections extends Repository<AddressCorrection, Long> {

  AddressCorrection save(AddressCorrection correction);

  List<AddressCorrection> findByOrderIdOrderById(UUID orderId);

  @NativeQuery(CorrectionSql.CORRECTION_WAS_APPLIED)
  boolean wasApplied(UUID orderId, String rowKey);

  @Modifying
  @NativeQuery(CorrectionSql.MARK_CORRECTION_APPLIED)
  void markApplied(UUID orderId, String rowKey);

  @NativeQuery(CorrectionSql.CORRECTION_IS_RESOLVED)
  boolean isResolved(String number, String rowKey);

  @Modifying
  @NativeQuery(CorrectionSql.CONFIRM_ADDRESS)
  void confirm(UUID orderId, Instant now, @Nullable String rowKey, boolean recovering);

  @NativeQuery(CorrectionSql.CORRECTED_OVER_HTTP_SINCE)
  boolean wasCorrectedOverHttpSince(UUID orderId, String rowKey);
}
