package id.kabar.orders.shopoutbox.report;

import id.kabar.orders.intake.origin.RowOrigin;
import id.kabar.orders.order.Recorded;

/**
 * A type of row in the shop's outbox. A bean of this record registers it.
 *
 * @param name the value of the column {@code type}, in lower case
 * @param body the record that the type's route reads; it has an {@code orderNumber}
 * @param needsOrder whether every row must give that number
 */
record ReportType<T>(String name, Class<T> body, boolean needsOrder, UseCase<T> useCase) {

  ReportType(String name, Class<T> body, UseCase<T> useCase) {
    this(name, body, true, useCase);
  }

  /** What the type's route does with a valid body. It must be idempotent. */
  interface UseCase<T> {

    Recorded<?> apply(T request, RowOrigin row);
  }
}
