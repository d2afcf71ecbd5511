package id.kabar.notification.operations.alerts;

import id.kabar.operators.Role;
import io.swagger.v3.oas.annotations.Operation;
import jakarta.servlet.http.HttpServletRequest;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the banner of every page. */
@RestController
class FlowController {

  private final FlowMonitor monitor;

  FlowController(FlowMonitor monitor) {
    this.monitor = monitor;
  }

  @Operation(summary = "Get whether emails are flowing")
  @GetMapping("/flow")
  Flow getFlow(HttpServletRequest request) {
    Flow flow = monitor.current();
    return request.isUserInRole(Role.OPERATOR.name()) || request.isUserInRole(Role.READER.name())
        ? flow
        : flow.withoutCauses();
  }
}
