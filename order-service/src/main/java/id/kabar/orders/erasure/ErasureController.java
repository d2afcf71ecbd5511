package id.kabar.orders.erasure;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import id.kabar.orders.api.Fields;
import id.kabar.orders.customer.EmailAddress;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import io.swagger.v3.oas.annotations.tags.Tag;
import java.security.Principal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Erases a customer's data when an operator asks. */
@Tag(name = "operators")
@RestController
record ErasureController(Erasures erasures) {

  private static final Logger log = LoggerFactory.getLogger(ErasureController.class);

  record Forget(@Nullable String address) {}

  @Operation(
      summary = "Forget a customer",
      description =
          "Asks for an operator's credentials. His orders stay, without address and name.")
  @ApiResponse(responseCode = "200", description = "How much was found")
  @PostMapping("/erasures")
  Erasures.Erased forget(@RequestBody Forget request, Principal operator) {
    Fields fields = new Fields();
    String typed = requireNonNullElse(request.address(), "");
    EmailAddress address = fields.read("address", typed, EmailAddress::read);
    fields.refuseFaults();
    Erasures.Erased erased = erasures.erase(requireNonNull(address));
    log.info(
        "Operator {} had a customer forgotten: {} orders, {} events, {} answers",
        operator.getName(),
        erased.orders(),
        erased.events(),
        erased.answers());
    return erased;
  }
}
