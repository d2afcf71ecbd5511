package id.kabar.notification.sending.state;

import id.kabar.operators.Reasons;
import java.time.Instant;

/** An audited pause, resume or force. */
record ProviderCommand(Instant at, String operator, ManualControl manual, String reason) {

  ProviderCommand {
    reason = Reasons.masked(reason);
  }
}
