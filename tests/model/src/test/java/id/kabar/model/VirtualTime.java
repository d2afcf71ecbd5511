package id.kabar.model;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** The time of the services, the databases and the simulations. Only the model moves it. */
final class VirtualTime extends Clock implements io.micrometer.core.instrument.Clock {

  static final Instant START = Instant.parse("2026-12-01T00:00:00Z");

  private volatile Instant now = START;

  void advance(Duration time) {
    now = now.plus(time);
  }

  void reset() {
    now = START;
  }

  @Override
  public Instant instant() {
    return now;
  }

  @Override
  public long wallTime() {
    return millis();
  }

  @Override
  public long monotonicTime() {
    return Duration.between(START, now).toNanos();
  }

  @Override
  public ZoneId getZone() {
    return ZoneOffset.UTC;
  }

  @Override
  public Clock withZone(ZoneId zone) {
    return Clock.fixed(now, zone);
  }
}
