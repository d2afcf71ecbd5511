package id.kabar.orders.shopoutbox.web;

import id.kabar.orders.api.Problem;
import id.kabar.orders.intake.recovery.RecoveryState;
import id.kabar.orders.intake.rejection.RejectedReports;
import id.kabar.orders.shopoutbox.ShopOutbox;
import id.kabar.orders.shopoutbox.recovery.ChangeRows;
import id.kabar.support.tasks.PeriodicTasks;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;
import tools.jackson.databind.node.ObjectNode;

/** Lists the waiting and failed rows, and lets an operator retry or dismiss failed ones. */
@RestController
@RequestMapping(path = "/shop-outbox", produces = MediaType.APPLICATION_JSON_VALUE)
class ShopOutboxController {

  private static final Logger log = LoggerFactory.getLogger(ShopOutboxController.class);

  private static final int MAX_LISTED = 100;

  @Schema(name = "ChangedRows")
  record Changed(@Schema(description = "The number of rows") int rows) {}

  private final ShopOutbox outbox;
  private final RecoveryState recovery;
  private final ChangeRows changes;
  private final RejectedReports rejected;
  private final PeriodicTasks tasks;

  ShopOutboxController(
      ShopOutbox outbox,
      RecoveryState recovery,
      ChangeRows changes,
      RejectedReports rejected,
      PeriodicTasks tasks) {
    this.outbox = outbox;
    this.recovery = recovery;
    this.changes = changes;
    this.rejected = rejected;
    this.tasks = tasks;
  }

  @Tag(name = "orders")
  @Operation(summary = "Get the waiting and failed rows of the shop's outbox")
  @ApiResponse(responseCode = "200", description = "The backlog, or why it cannot be read")
  @GetMapping
  BacklogView getShopOutbox() {
    // Lost rows are late before the reader has found them, too. It reopens them, then records that.
    boolean compared = !outbox.isEnabled() || recovery.isCompared();
    ShopOutbox.Backlog backlog = compared ? outbox.backlog() : outbox.backlog().asLate();
    List<BacklogView.Row> rows = List.of();
    try {
      rows = backlog.waiting() + backlog.failed() == 0 ? rows : oldestRows();
    } catch (ShopOutbox.Unavailable e) { // an error status would blame Kabar's own database
      backlog = ShopOutbox.Backlog.unreadable(e);
    }
    return BacklogView.of(
        outbox.isEnabled(),
        recovery.keepsChanges(),
        changes.recovered(),
        backlog,
        rows,
        recovery.unchecked().orElse(null),
        outbox.keepsOutcomes(),
        tasks.failing(),
        recovery.acceptedAt().orElse(null),
        recovery.restoredTo().orElse(null));
  }

  private List<BacklogView.Row> oldestRows() {
    List<ShopOutbox.Entry> rows = outbox.oldest(MAX_LISTED);
    var references = rejected.referencesOf(rows.stream().map(ShopOutbox.Entry::key).toList());
    return rows.stream().map(row -> BacklogView.Row.of(row, references.get(row.key()))).toList();
  }

  @Tag(name = "operators")
  @Operation(
      summary = "Retry a failed row",
      description = "A body replaces the row's payload. Requires operator credentials.")
  @ApiResponse(responseCode = "200", description = "The row is waiting again")
  @ApiResponse(responseCode = "404", description = "No failed row has this id")
  @PostMapping("/{id}/retry")
  Changed retryRow(
      @PathVariable long id,
      @RequestBody(required = false) @Nullable ObjectNode payload,
      Principal operator) {
    requireEnabled();
    requireFound(outbox.retry(id, payload == null ? null : payload.toString()), id);
    log.info(
        "Operator {} retried row {} of the shop's outbox with {} payload",
        operator.getName(),
        id,
        payload == null ? "its own" : "a corrected");
    return new Changed(1);
  }

  @Tag(name = "operators")
  @Operation(
      summary = "Retry all failed rows except corrections",
      description = "Requires operator credentials.")
  @ApiResponse(responseCode = "200", description = "The rows are waiting again")
  @PostMapping("/retry")
  Changed retryAllRows(Principal operator) {
    requireEnabled();
    int rows = outbox.retryAll();
    log.info("Operator {} retried {} rows of the shop's outbox", operator.getName(), rows);
    return new Changed(rows);
  }

  @Tag(name = "operators")
  @Operation(
      summary = "Dismiss a failed row",
      description = "Deletes it and its rejected report. Requires operator credentials.")
  @ApiResponse(responseCode = "200", description = "The row is deleted")
  @ApiResponse(responseCode = "404", description = "No failed row has this id")
  @PostMapping("/{id}/dismiss")
  Changed dismissRow(@PathVariable long id, Principal operator) {
    requireEnabled();
    requireFound(outbox.dismiss(id), id);
    log.info("Operator {} dismissed row {} of the shop's outbox", operator.getName(), id);
    return new Changed(1);
  }

  @Tag(name = "operators")
  @Operation(
      summary = "Accept the period that a restore has left unchecked",
      description = "Requires operator credentials.")
  @ApiResponse(responseCode = "200", description = "The backlog, now without that period")
  @PostMapping("/accept-restore")
  BacklogView acceptRestore(Principal operator) {
    if (outbox.isEnabled() && !recovery.isCompared()) {
      throw Problem.DATABASE_UNAVAILABLE.exception(
          "Kabar has not compared the shop's outbox since the restore, so it does not know yet what is lost. Make the table readable (see `kabar doctor`), then repeat this.");
    }
    recovery.acceptRestore(operator.getName());
    return getShopOutbox();
  }

  private void requireEnabled() {
    if (!outbox.isEnabled()) {
      throw Problem.NOT_FOUND.exception(
          "No shop's outbox is configured. Set orders.shop-outbox.url.");
    }
  }

  private static void requireFound(boolean found, long id) {
    if (!found) {
      throw Problem.NOT_FOUND.exception("No failed row has the id " + id + ".");
    }
  }
}
