package id.kabar.notification.sending.state;

import id.kabar.support.addresses.Reasons;
import java.time.Instant;

/** An audited pause, resume or force. */
record ProviderCommand(Instant at, String operator, ManualControl manual, String reason) {

  ProviderCommand {
    reason = Reasons.masked(reason);
  }
}
