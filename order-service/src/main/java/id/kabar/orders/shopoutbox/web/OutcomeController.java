package id.kabar.orders.shopoutbox.web;

import id.kabar.orders.api.ValidBody;
import id.kabar.orders.shopoutbox.RowOutcomes;
import io.swagger.v3.oas.annotations.Operation;
import io.swagger.v3.oas.annotations.parameters.RequestBody;
import io.swagger.v3.oas.annotations.responses.ApiResponse;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Lets notification-service write and read the column {@code outcome} of the shop's outbox. */
@RestController
@RequestMapping(path = "/email-outcomes", produces = MediaType.APPLICATION_JSON_VALUE)
record OutcomeController(RowOutcomes rows) {

  record EmailOutcomes(@NotNull @Size(max = 1000) List<RowOutcomes.@Valid EmailOutcome> outcomes) {}

  record AttentionOutcomes(
      @NotNull @Size(max = 1000) List<RowOutcomes.@Valid EmailAttention> attention) {}

  @Operation(summary = "Record the outcomes of emails", description = "For notification-service.")
  @ApiResponse(responseCode = "204", description = "They will be written to their events' rows")
  @PostMapping(consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<Void> addOutcomes(@RequestBody(required = true) @ValidBody EmailOutcomes body) {
    rows.add(body.outcomes());
    return ResponseEntity.noContent().build();
  }

  @Operation(
      summary = "Record which emails need a person",
      description = "For notification-service.")
  @ApiResponse(responseCode = "204", description = "Rows without a finished outcome will show it")
  @PostMapping(path = "/attention", consumes = MediaType.APPLICATION_JSON_VALUE)
  ResponseEntity<Void> addAttention(
      @RequestBody(required = true) @ValidBody AttentionOutcomes body) {
    rows.addAttention(body.attention());
    return ResponseEntity.noContent().build();
  }

  @Operation(summary = "List the outcomes in the shop's outbox")
  @ApiResponse(responseCode = "200", description = "A page; unless null, next is the next after")
  @GetMapping
  RowOutcomes.OutcomePage listOutcomes(@RequestParam(defaultValue = "0") long after) {
    return rows.page(after);
  }
}
