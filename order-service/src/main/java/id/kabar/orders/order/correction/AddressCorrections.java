package id.kabar.orders.order.correction;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.springframework.data.jpa.repository.Modifying;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.Repository;

/** The stored corrections. Rows' keys are passed in their stored form. */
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

  @NativeQuery(CorrectionSql.CORRECTION_IS_OUTRANKED)
  boolean isOutranked(String number, String rowKey);

  @NativeQuery(CorrectionSql.ROW_IS_LATER)
  boolean isLater(String rowKey, @Nullable Long id, long createdMs);

  /** The position of the order's latest correction, in the form of a row's key. */
  @NativeQuery(CorrectionSql.POSITION)
  Optional<String> position(String number);

  /** Replaces the position that the triggers have recorded with a more exact one. */
  @Modifying
  @NativeQuery(CorrectionSql.SET_POSITION)
  void setPosition(String number, @Nullable Long id, long createdMs, @Nullable String earlyRow);

  /** Queues the order's latest correction for a row of its own in the shop's outbox. */
  @Modifying
  @NativeQuery(CorrectionSql.ADD_CHANGE)
  void addChange(UUID orderId, String address, Instant now, boolean byShop);

  @NativeQuery(CorrectionSql.CORRECTED_AFTER)
  boolean wasCorrectedAfter(
      UUID orderId, Instant at, String number, @Nullable Long id, long createdMs);
}
