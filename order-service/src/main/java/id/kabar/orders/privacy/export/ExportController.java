package id.kabar.orders.privacy.export;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.privacy.erasure.Erasures;
import id.kabar.orders.values.customer.EmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Exports a customer's data at an operator's request. A POST keeps the address out of URLs. */
@Tag(name = "operators")
@RestController
class ExportController {

  private static final Logger log = LoggerFactory.getLogger(ExportController.class);

  @Schema(name = "ExportRequest")
  record ExportRequest(
      @Schema(example = "ani@example.com") String address,
      @Schema(allowableValues = {"orders", "requestedEmails"}) String list,
      @Schema(description = "The previous page's `next`") @Nullable String after) {}

  private final Exports exports;
  private final Erasures erasures;

  ExportController(Exports exports, Erasures erasures) {
    this.exports = exports;
    this.erasures = erasures;
  }

  @Operation(
      summary = "Export one page of a customer's personal data",
      description = "Requires operator credentials. Erases nothing.")
  @ApiResponse(responseCode = "200", description = "The oldest entries after `after`")
  @PostMapping(path = "/erasures/export", produces = "application/json")
  Exports.Page exportCustomer(@RequestBody ExportRequest request, Principal operator) {
    Fields fields = new Fields();
    EmailAddress address =
        fields.read(
            "address",
            requireNonNullElse(request.address(), ""),
            ExportController::customerAddress);
    String query =
        fields.read("list", requireNonNullElse(request.list(), ""), ExportController::queryOf);
    Exports.Position after = fields.read("after", request.after(), Exports.Position::parse);
    fields.requireValid();
    Exports.Page page =
        exports.page(
            requireNonNull(query),
            requireNonNull(address),
            requireNonNullElse(after, Exports.Position.START));
    if (after == null && ExportSql.ORDERS.equals(query)) {
      page = page.with(erasures.findExpired(requireNonNull(address)));
    }
    log.info(
        "Operator {} exported a page of a customer's data: {} {}, {} not included",
        operator.getName(),
        page.entries().size(),
        request.list(),
        page.notIncluded());
    return page;
  }

  private static EmailAddress customerAddress(String typed) {
    EmailAddress address = EmailAddress.readStored(typed);
    if (address.mailbox().endsWith(OtherAddresses.PLACEHOLDERS)) {
      throw new InvalidValue("is a placeholder of many customers; give the customer's own");
    }
    return address;
  }

  private static String queryOf(String list) {
    return switch (list) {
      case "orders" -> ExportSql.ORDERS;
      case "requestedEmails" -> ExportSql.REQUESTED_EMAILS;
      default -> throw new InvalidValue("must be orders or requestedEmails");
    };
  }
}
