package id.kabar.benchmarks.payments;

import java.util.Locale;

/** The systems that {@link Pipeline} compares. */
enum Variant {
  KABAR,
  /** Another version of Kabar. */
  BEFORE,
  /** Kabar's order-service, Debezium's outbox router and a plain Spring Kafka consumer. */
  DEBEZIUM;

  static Variant named(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
