package id.kabar.notification.sending.state;

import java.time.Instant;

/** An audited pause, resume or force. */
record ProviderCommand(Instant at, String operator, ManualControl manual, String reason) {}
