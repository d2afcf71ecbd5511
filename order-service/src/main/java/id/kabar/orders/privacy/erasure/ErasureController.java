package id.kabar.orders.privacy.erasure;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.api.InvalidValue;
import id.kabar.orders.shopoutbox.erasure.RowErasures;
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

/** Erases a customer's data at an operator's request. */
@Tag(name = "operators")
@RestController
class ErasureController {

  private static final Logger log = LoggerFactory.getLogger(ErasureController.class);

  @Schema(name = "Forget")
  record Forget(
      @Schema(example = "ani@example.com") String address,
      @Schema(
              description =
                  "true keeps the orders and emails that now have another address, and false erases them too. Required if there are any")
          @Nullable Boolean formerOnly) {

    EmailAddress validAddress() {
      Fields fields = new Fields();
      EmailAddress valid = fields.read("address", requireNonNullElse(address, ""), Forget::read);
      fields.requireValid();
      return requireNonNull(valid);
    }

    private static EmailAddress read(String typed) {
      EmailAddress address;
      try {
        address = EmailAddress.readStored(typed);
      } catch (InvalidValue invalid) {
        throw new InvalidValue(
            invalid.getMessage()
                + ". No order can have this address, but a failed row of the shop's outbox can. To delete such rows, list their rejected reports with `kabar order ADDRESS`, and run `kabar rejected --dismiss ID` for each");
      }
      if (address.isSameMailbox(EmailAddress.EXPIRED)) {
        throw new InvalidValue("is the placeholder of all expired orders; give the customer's own");
      }
      return address;
    }
  }

  private final Erasures erasures;
  private final RowErasures rows;

  ErasureController(Erasures erasures, RowErasures rows) {
    this.erasures = erasures;
    this.rows = rows;
  }

  @Operation(
      summary = "Erase a customer's personal data",
      description = "Requires operator credentials. The orders keep their numbers and amounts.")
  @ApiResponse(responseCode = "200", description = "What was erased")
  @PostMapping(path = "/erasures", produces = "application/json")
  Erased forget(@RequestBody Forget request, Principal operator) {
    EmailAddress address = request.validAddress();
    boolean formerOnly = Boolean.TRUE.equals(request.formerOnly());
    Erased erased =
        erasures.erase(address, request.formerOnly()).with(rows.erase(address, formerOnly));
    if (erased.rows() > 0) { // the reader may have applied one of them in between
      erased = erased.plus(erasures.eraseNew(address, formerOnly));
    }
    log.info(
        "Operator {} erased a customer: {} orders, {} requested emails, {} attachments, {} events, {} stored responses, {} former addresses",
        operator.getName(),
        erased.orders(),
        erased.emails(),
        erased.attachments(),
        erased.events(),
        erased.answers(),
        erased.kept());
    return erased;
  }

  @Operation(
      summary = "Show what an erasure would do",
      description = "Requires operator credentials. Erases nothing.")
  @ApiResponse(responseCode = "200", description = "What it would erase, and what it may keep")
  @PostMapping(path = "/erasures/preview", produces = "application/json")
  ErasurePreview previewErasure(@RequestBody Forget request) {
    return erasures.preview(request.validAddress(), Boolean.TRUE.equals(request.formerOnly()));
  }
}
