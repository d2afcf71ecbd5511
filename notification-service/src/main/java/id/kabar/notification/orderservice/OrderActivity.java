package id.kabar.notification.orderservice;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import id.kabar.notification.web.MaskedAddress;
import id.kabar.support.addresses.Reasons;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What order-service has recorded about an order. */
@JsonIgnoreProperties(ignoreUnknown = true)
public record OrderActivity(
    List<OrderEvent> events,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Correction> corrections,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<RejectedReport> rejectedReports,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Change> changes) {

  public static final OrderActivity NONE =
      new OrderActivity(List.of(), List.of(), List.of(), List.of());

  /**
   * A correction of the order's address.
   *
   * @param caller the subject of the token that requested it
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Correction(
      Instant correctedAt,
      @Nullable String caller,
      @Nullable String requestedBy,
      @Nullable String reason) {

    public Correction {
      requestedBy =
          (requestedBy != null && requestedBy.contains("@"))
              ? MaskedAddress.of(requestedBy)
              : requestedBy;
      reason = Reasons.maskedOrNull(reason);
    }
  }

  /**
   * A revision, cancellation or reopening of the order.
   *
   * @param reportedAt the shop's time of a cancellation
   */
  @JsonIgnoreProperties(ignoreUnknown = true)
  public record Change(
      String type,
      @Nullable Long revision,
      long previousAmount,
      long totalAmount,
      Instant recordedAt,
      @Nullable Instant reportedAt) {}
}
