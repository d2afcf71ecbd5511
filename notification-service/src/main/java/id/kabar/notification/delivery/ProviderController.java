package id.kabar.notification.delivery;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import id.kabar.notification.delivery.Gate.Manual;
import id.kabar.notification.operator.Problems;
import id.kabar.notification.store.Backlog;
import id.kabar.notification.store.Inbox;
import java.security.Principal;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** The operators' view of the provider, and their last word on whether it is called. */
@RestController
@RequestMapping("/provider")
record ProviderController(GateTable table, Gate gate, Inbox inbox) {

  /**
   * How things stand for all instances.
   *
   * @param waiting emails that are not sent yet
   * @param oldestMillis how long the oldest of them should have gone
   */
  record View(
      @JsonUnwrapped Gate.Status status,
      boolean paused,
      boolean givingUp,
      long throttledMillis,
      long waiting,
      long oldestMillis,
      @JsonProperty("orders") List<GateTable.Command> commands) {}

  /** An operator's command, and why. */
  record Command(@Nullable String reason) {}

  @GetMapping
  View view() {
    Gate.Status now = gate.look();
    Backlog waiting = inbox.backlog();
    return new View(
        now,
        now.reason() != null && !gate.givingUp(),
        gate.givingUp(),
        now.throttled().toMillis(),
        waiting.emails(),
        waiting.oldest().toMillis(),
        table.commands());
  }

  @PostMapping("/pause")
  View pause(@RequestBody Command command, Principal operator) {
    return give(Manual.PAUSED, command, operator);
  }

  @PostMapping("/resume")
  View resume(@RequestBody Command command, Principal operator) {
    return give(Manual.AUTOMATIC, command, operator);
  }

  @PostMapping("/force")
  View force(@RequestBody Command command, Principal operator) {
    return give(Manual.FORCED, command, operator);
  }

  private View give(Manual manual, Command command, Principal operator) {
    table.command(manual, operator.getName(), Problems.reason(command.reason()));
    return view();
  }
}
