package id.kabar.model;

import java.time.Duration;

/** Kabar's default periods, as the manual states them. */
final class Retention {

  /** order-service.properties shortens it. */
  static final Duration MAX_WAIT = Duration.ofSeconds(10);

  /** order-service.properties sets it. A wait of a quarter stays well below it. */
  static final Duration PERSONAL_DATA = Duration.ofDays(180);

  static final Duration DONE_PAYLOAD = Duration.ofDays(2);
  static final Duration MISSING_EVENT = Duration.ofDays(3);
  static final Duration DONE_ROW = Duration.ofDays(7);
  static final Duration KAFKA = Duration.ofDays(7);
  static final Duration FILES = Duration.ofDays(30);
  static final Duration REJECTED_REPORT = Duration.ofDays(30);
  static final Duration CORRECTION_OF_UNKNOWN_ORDER = Duration.ofDays(30);
  static final Duration CLOSED_DEAD_LETTER_PAYLOAD = Duration.ofDays(30);
  static final Duration LEDGER = Duration.ofDays(45);

  private Retention() {}
}
