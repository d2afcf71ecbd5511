package id.kabar.orders.intake.recovery;

/**
 * A type of the done rows that Kabar itself writes, so that it can repeat a request after a loss.
 */
public interface ChangeType {

  String CORRECTION = "kabar-correction";
  String ERASURE = "kabar-erasure";

  String rowType();

  /** May be called more than once for a row. */
  void repeat(String payload);
}
