package id.kabar.benchmarks.payments;

import java.util.Locale;

/** The systems that {@link Pipeline} compares. */
enum Variant {
  KABAR,
  /** Another version of Kabar. */
  BEFORE,
  /** Kabar's order-service, Debezium's outbox router and a plain Spring Kafka consumer. */
  DEBEZIUM,
  /** One application with a scheduled relay. */
  SIMPLE;

  static Variant named(String label) {
    return valueOf(label.toUpperCase(Locale.ROOT));
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Per measurement. The single application accepts orders ten times faster than it mails them. */
  int maxOrders() {
    return this == SIMPLE ? 1_000 : 1_000_000;
  }
}
