package id.kabar.notification.recovery.reconciliation;

import java.time.Instant;

/** A period, inclusive, with events that expired before they were compared with the ledger. */
record Gap(Instant from, Instant to) {

  String describe() {
    return "Events from "
        + from
        + " to "
        + to
        + " expired before they were reconciled, so emails of that period may be missing";
  }
}
