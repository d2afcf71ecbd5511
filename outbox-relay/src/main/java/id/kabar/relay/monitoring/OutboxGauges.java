package id.kabar.relay.monitoring;

import id.kabar.relay.wakeup.WakeUpListener;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.function.ToDoubleFunction;
import org.springframework.stereotype.Component;

/** Exports the last measurement of the outbox; NaN while there is none. */
@Component
record OutboxGauges(OutboxMonitor monitor, WakeUpListener listener) implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry meters) {
    gauge("outbox.pending", OutboxStatus::pending)
        .description("Events not yet published; an estimate when there are many")
        .register(meters);
    gauge("outbox.parked", OutboxStatus::parked).description("Parked events").register(meters);
    gauge("outbox.oldest.age", status -> status.oldestDue().toMillis() / 1000.0)
        .description("How long the first due event has waited")
        .baseUnit("seconds")
        .register(meters);
    gauge("outbox.paused", status -> status.pausedSince() == null ? 0 : 1)
        .description("1 while an operator has paused all relays")
        .register(meters);
    gauge("outbox.replays", OutboxStatus::replays).description("Running replays").register(meters);
    gauge("outbox.dead.tuples", OutboxStatus::deadRows)
        .description("Rows of published events that PostgreSQL has not vacuumed yet")
        .register(meters);
    gauge("outbox.oldest.xmin.age", OutboxStatus::oldestXminAge)
        .description("Age of the oldest open transaction or snapshot, in transactions")
        .register(meters);
    gauge("outbox.archive.days.ahead", OutboxStatus::archiveDaysAhead)
        .description("Days after today that have an archive partition")
        .register(meters);
    Gauge.builder("outbox.doorbell.deaf", listener, it -> it.isFailing() ? 1 : 0)
        .description("1 while wake-up notifications do not arrive")
        .register(meters);
  }

  private Gauge.Builder<OutboxMonitor> gauge(String name, ToDoubleFunction<OutboxStatus> figure) {
    return Gauge.builder(
        name,
        monitor,
        measured -> {
          OutboxStatus last = measured.last();
          return last == null ? Double.NaN : figure.applyAsDouble(last);
        });
  }
}
