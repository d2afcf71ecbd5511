package id.kabar.orders.intake.rejection;

import id.kabar.orders.api.InvalidField;
import id.kabar.orders.api.InvalidRequest;
import id.kabar.orders.api.PlainText;
import id.kabar.orders.api.Problem;
import id.kabar.orders.api.TypedText;
import id.kabar.orders.api.ValidBody;
import id.kabar.orders.intake.origin.RowKey;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import jakarta.validation.constraints.NotNull;
import java.security.Principal;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lists rejected reports, and lets an operator or support dismiss one. */
@RestController
@RequestMapping(path = "/rejected-reports", produces = MediaType.APPLICATION_JSON_VALUE)
class RejectedReportController {

  private static final Logger log = LoggerFactory.getLogger(RejectedReportController.class);

  @Schema(name = "RejectedReportList")
  record Listing(
      @Schema(description = "The number of all open reports") int open,
      @Schema(description = "The newest 100") List<RejectedReport> reports,
      @Schema(description = "Whether the list is full, so that more may match") boolean more,
      WrongRecipients wrongRecipients) {}

  record MarkHandled(
      @Schema(description = "Who has handled it, for the log") @NotNull @PlainText(max = 100)
          String requestedBy) {}

  record RejectedRecipient(@Schema(description = "As the shop wrote it") @Nullable String to) {}

  private final RejectedReports reports;
  private final FailedRows rows;

  RejectedReportController(RejectedReports reports, FailedRows rows) {
    this.reports = reports;
    this.rows = rows;
  }

  @Tag(name = "orders")
  @Operation(summary = "List the reports that were rejected and not repeated successfully")
  @ApiResponse(responseCode = "200", description = "The open reports")
  @GetMapping
  Listing listRejectedReports(@RequestParam(required = false) @Nullable String orderNumber) {
    if (orderNumber != null && orderNumber.indexOf(0) >= 0) {
      throw new InvalidRequest(
          List.of(new InvalidField("orderNumber", "must not contain NUL characters")));
    }
    List<RejectedReport> found =
        orderNumber == null ? reports.newest() : reports.ofNumber(TypedText.trimmed(orderNumber));
    return new Listing(
        reports.count(),
        found,
        found.size() == RejectedReports.MAX_LISTED,
        reports.countWrongRecipients());
  }

  @Operation(
      summary = "Get the recipient of a rejected email whose recipient is its only error",
      description = "For notification-service. Reads its latest failed row in the shop's outbox.")
  @ApiResponse(responseCode = "200", description = "The recipient; null without such a row")
  @GetMapping("/{id}/recipient")
  RejectedRecipient getRejectedRecipient(@PathVariable long id) {
    return new RejectedRecipient(
        reports.rowsOf(id).stream()
            .max(Comparator.comparingLong(RowKey::id))
            .flatMap(rows::read)
            .map(Report::to)
            .map(EmailAddress::value)
            .filter(to -> reports.isWrongRecipient(id, to))
            .orElse(null));
  }

  @Tag(name = "operators")
  @Operation(
      summary = "Dismiss a rejected report",
      description =
          "If it has an order number or the key of an email, also deletes its failed rows in the shop's outbox. Requires operator credentials.")
  @ApiResponse(responseCode = "200", description = "The dismissed report")
  @ApiResponse(responseCode = "404", description = "No open report has this id")
  @PostMapping("/{id}/dismiss")
  RejectedReport dismissRejectedReport(@PathVariable long id, Principal operator) {
    return dismiss(id, reports.rowsOf(id), operator.getName());
  }

  @Operation(
      summary = "Dismiss a rejected email whose recipient is its only error",
      description = "For notification-service. Also deletes its failed rows in the shop's outbox.")
  @ApiResponse(responseCode = "200", description = "The dismissed report")
  @ApiResponse(responseCode = "404", description = "No open report has this id")
  @ApiResponse(responseCode = "409", description = "The report has another error")
  @PostMapping(path = "/{id}/handled", consumes = MediaType.APPLICATION_JSON_VALUE)
  RejectedReport markRejectedReportHandled(
      @PathVariable long id, @RequestBody(required = true) @ValidBody MarkHandled request) {
    List<RowKey> rowKeys = reports.rowsOf(id); // first, so that the check covers all of them
    if (reports.needsOperator(id)) {
      throw Problem.CANNOT_BE_HANDLED.exception(
          "Only an email whose recipient is its only error can be marked as handled. An operator can dismiss this report with `kabar rejected --dismiss`.");
    }
    return dismiss(id, rowKeys, request.requestedBy());
  }

  private RejectedReport dismiss(long id, List<RowKey> rowKeys, String operator) {
    rowKeys.forEach(rows::dismissByKey); // first: if this fails, the report stays open
    RejectedReport report =
        reports
            .dismiss(id)
            .orElseThrow(
                () ->
                    Problem.NOT_FOUND.exception("No open rejected report has the id " + id + "."));
    log.info(
        "Operator {} dismissed the rejected {}",
        operator,
        new Report(report.kind(), report.orderId(), report.orderNumber(), null).describe());
    return report;
  }
}
