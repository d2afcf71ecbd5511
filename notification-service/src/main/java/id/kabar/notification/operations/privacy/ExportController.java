package id.kabar.notification.operations.privacy;

import id.kabar.notification.web.Problems;
import io.swagger.v3.oas.annotations.Operation;
import java.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** Completes a page of order-service's export with the outcomes of its emails. */
@RestController
class ExportController {

  private static final Logger log = LoggerFactory.getLogger(ExportController.class);

  private static final int MAX_EVENTS = 1000;

  /** The events of the emails in a page of order-service's export. */
  record ExportRequest(@Nullable List<ExportedOutcomes.ExportedEvent> events) {}

  /** For each event of the request, the outcome of its email and then those of its resends. */
  record ExportResult(List<List<ExportedOutcomes.ExportedOutcome>> outcomes) {}

  private final ExportedOutcomes outcomes;

  ExportController(ExportedOutcomes outcomes) {
    this.outcomes = outcomes;
  }

  @Operation(operationId = "exportOutcomes", summary = "Export the outcomes of a customer's emails")
  @PostMapping("/erasures/export")
  ExportResult export(@RequestBody ExportRequest request, Principal operator) {
    List<ExportedOutcomes.ExportedEvent> events = request.events();
    if (events == null || events.stream().anyMatch(each -> each == null || !each.isComplete())) {
      throw Problems.badRequest("events: must be a list of the events in order-service's export");
    }
    Problems.within("events", events.size(), MAX_EVENTS);
    var result = new ExportResult(outcomes.of(events));
    log.info(
        "Operator {} exported a page of a customer's data: the outcomes of {} emails",
        operator.getName(),
        events.size());
    return result;
  }
}
