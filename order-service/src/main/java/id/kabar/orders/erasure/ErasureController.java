package id.kabar.orders.erasure;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.customer.EmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.media.Schema;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.security.Principal;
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
  record Forget(@Schema(example = "ani@example.com") String address) {}

  private final Erasures erasures;

  ErasureController(Erasures erasures) {
    this.erasures = erasures;
  }

  @Operation(
      summary = "Erase a customer's personal data",
      description = "Requires operator credentials. The orders keep their numbers and amounts.")
  @ApiResponse(responseCode = "200", description = "What was erased")
  @PostMapping(path = "/erasures", produces = "application/json")
  Erased forget(@RequestBody Forget request, Principal operator) {
    Fields fields = new Fields();
    String typed = requireNonNullElse(request.address(), "");
    EmailAddress address = fields.read("address", typed, EmailAddress::readStored);
    fields.requireValid();
    Erased erased = erasures.erase(requireNonNull(address));
    log.info(
        "Operator {} erased a customer: {} orders, {} requested emails, {} attachments, {} events, {} stored responses",
        operator.getName(),
        erased.orders(),
        erased.emails(),
        erased.attachments(),
        erased.events(),
        erased.answers());
    return erased;
  }
}
