package id.kabar.orders.order.web;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.intake.recovery.RepeatedChanges;
import id.kabar.orders.order.correction.AddressChanges;
import id.kabar.orders.order.correction.AddressState;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.Parameter;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.JsonNode;

/** Lists the orders whose earlier events have an address that must no longer be used. */
@RestController
class CorrectedOrderController {

  @Schema(name = "CorrectedOrders")
  record CorrectedOrders(
      @Schema(description = "Orders whose address was corrected") List<UUID> orderIds,
      @Schema(description = "Their events") List<UUID> eventIds,
      @Schema(
              description =
                  "Orders whose customer was erased, and requested emails whose recipient was")
          List<UUID> erasedOrderIds,
      @Schema(
              description =
                  "The events of those orders before the erasure, and of those emails without an order")
          List<UUID> erasedEventIds,
      @Schema(description = "Whether `limit` ended the list early") boolean more,
      @Schema(description = "The current state of the listed orders' addresses")
          List<AddressState> addresses,
      @Schema(description = "The order numbers of rejected correction rows")
          List<String> failedCorrections,
      @Schema(
              description =
                  "The salt, digest and keptIds of each erasure with formerOnly that a recovery has repeated")
          List<JsonNode> erasedFormerAddresses,
      @Schema(
              description =
                  "Whether the list may lack what a recovery has yet to repeat; send no email then")
          boolean recovering,
      @Schema(
              description =
                  "The latest restore of the database, or 1970. If it changes, read the list again from its beginning")
          Instant restoredAt,
      @Schema(description = "The `cursor` of the next request") UUID nextCursor,
      @Schema(
              description =
                  "Whether a restore or failover has lost the change of `cursor`. The list then starts at its beginning")
          boolean unknownCursor) {}

  private final AddressChanges changes;
  private final RecoveryState recovery;
  private final RepeatedChanges repeated;

  CorrectedOrderController(
      AddressChanges changes, RecoveryState recovery, RepeatedChanges repeated) {
    this.repeated = repeated;
    this.recovery = recovery;
    this.changes = changes;
  }

  @Operation(
      summary = "List the orders whose address was corrected or erased",
      description = "An order can be listed more than once.")
  @ApiResponse(responseCode = "200", description = "The ids of the orders and their events")
  @GetMapping(path = "/corrected-orders", produces = MediaType.APPLICATION_JSON_VALUE)
  CorrectedOrders listCorrectedOrders(
      @Parameter(
              description =
                  "The previous `nextCursor`. Without it, or with the nil UUID, the list starts at its beginning.")
          @RequestParam(required = false)
          @Nullable UUID cursor,
      @Parameter(description = "Ends the list after this many changes.")
          @RequestParam(required = false)
          @Nullable Integer limit) {
    if (limit != null && limit < 1) {
      throw new InvalidRequest(List.of(new InvalidField("limit", "must be at least 1")));
    }
    boolean recovering = recovery.lacksChanges(); // first, so that the page has what was repeated
    AddressChanges.Page page = changes.page(cursor, limit);
    return new CorrectedOrders(
        page.orderIds(),
        page.eventIds(),
        page.erasedOrderIds(),
        page.erasedEventIds(),
        page.more(),
        changes.statesOf(
            Stream.concat(page.orderIds().stream(), page.erasedOrderIds().stream()).toList()),
        page.failedCorrections(),
        repeated.erasedFormerAddresses(page.erasedOrderIds()),
        recovering,
        recovery.restoredAt().orElse(Instant.EPOCH),
        page.nextCursor(),
        page.unknownCursor());
  }
}
