package id.kabar.notification.sending.state;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Locale;
import org.springframework.stereotype.Component;

/** Publishes the sending state as gauges. */
@Component
class SendingMetrics {

  SendingMetrics(SendingState sending, Routes routes, MeterRegistry meters) {
    for (SuspensionReason reason : SuspensionReason.values()) {
      Gauge.builder("notification.paused", () -> sending.status().reason() == reason ? 1 : 0)
          .tag("reason", reason.name().toLowerCase(Locale.ROOT))
          .description("1 while sending through the primary provider is suspended for this reason")
          .register(meters);
    }
    Gauge.builder("notification.giving_up", () -> routes.isGivingUp() ? 1 : 0)
        .description(
            "1 while an outage has outlasted the hold and waiting emails become dead letters")
        .register(meters);
    Gauge.builder("notification.quota_spent", () -> sending.status().quota() ? 1 : 0)
        .description("1 while the primary provider's quota is spent")
        .register(meters);
    Gauge.builder("notification.fallback_active", () -> routes.isFallbackActive() ? 1 : 0)
        .description("1 while the fallback provider takes the emails")
        .register(meters);
  }
}
