package id.kabar.orders.shopoutbox.table;

/** When a waiting row has its turn. Times are epoch milliseconds of the shop's database. */
public sealed interface Schedule {

  /** The default due time. A failed row has it too, so that a retry only sets the status. */
  long AT_ONCE = 0;

  long BEFORE_NEW_ROWS = -1;

  /** The shop has inserted the row, or an operator has retried it. */
  record New(long dueAt) implements Schedule {}

  /**
   * The row was done, but Kabar's database has lost its report. All new rows wait for it, because
   * any of them may repeat that report. If it is postponed, only its own order waits.
   */
  record Recovering(long dueAt) implements Schedule {}

  /**
   * The row waits for its order, or for the end of a fault.
   *
   * @param waited how many milliseconds of the maximum wait it had used at {@code postponedAt}
   */
  record Postponed(long dueAt, long postponedAt, long waited) implements Schedule {}

  /** {@code postponedMs} is 0 unless Kabar has postponed the row. */
  static Schedule decode(long dueMs, long postponedMs, long waitedMs) {
    if (postponedMs != 0) {
      return new Postponed(dueMs, postponedMs, waitedMs);
    }
    return dueMs == BEFORE_NEW_ROWS ? new Recovering(dueMs) : new New(dueMs);
  }

  /** The column {@code due_ms}, by which the waiting rows are sorted. */
  long dueAt();

  default boolean isDue(long now) {
    return dueAt() <= now;
  }
}
